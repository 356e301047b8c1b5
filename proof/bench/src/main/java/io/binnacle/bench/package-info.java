/**
 * Runs two servers alternately under the same load on one machine and reports the ratio between them.
 *
 * <p>Entry point: {@link io.binnacle.bench.Bench}, run by {@code bin/bench}. Single-threaded. Uses servers only through
 * their command lines, never their classes.
 */
@NullMarked
package io.binnacle.bench;

import org.jspecify.annotations.NullMarked;
