/**
 * Restores recorded data directories, intact or corrupted, starts servers on them and compares the results.
 *
 * <p>Entry point: {@link io.binnacle.prove.golden.GoldenDirectory}. Owning thread: the caller's, unless a class says
 * otherwise. Must not depend on file formats; it queries servers instead.
 */
@NullMarked
package io.binnacle.prove.golden;

import org.jspecify.annotations.NullMarked;
