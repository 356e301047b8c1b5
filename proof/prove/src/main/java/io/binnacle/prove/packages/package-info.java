/**
 * Builds the packages, installs them in containers and uses them.
 *
 * <p>Entry point: {@link io.binnacle.prove.packages.PackagesProof}. Owning thread: the caller's. Must not depend on the
 * packager's classes.
 */
@NullMarked
package io.binnacle.prove.packages;

import org.jspecify.annotations.NullMarked;
