/**
 * Turns the output of {@code packages/runtime/build} into archives, Debian packages, images and installations.
 *
 * <p>Entry point: {@code Packager}. Owning thread: main. Must not depend on the programs that it packages, nor put the
 * clock, the user or the checkout's path into a package.
 */
@NullMarked
package io.binnacle.packager;

import org.jspecify.annotations.NullMarked;
