/**
 * Opens object stores and archives from flags and environment variables, and provides scratch directories.
 *
 * <p>Entry point: {@link io.binnacle.toolkit.store.ArchiveFlags}. Runs on the caller's thread, except for reading the
 * output of a key command. This package must not talk to a cluster or depend on a program.
 */
@NullMarked
package io.binnacle.toolkit.store;

import org.jspecify.annotations.NullMarked;
