/**
 * A member's interfaces to the outside world: files, mapped pages, the clock, agents and offloaded work, each with a
 * real and a fault-injecting implementation. This is the only module that opens files in a data directory or maps
 * memory.
 *
 * <p>Randomness is passed in as a {@link java.util.random.RandomGenerator}; no component seeds its own.
 */
@NullMarked
package io.binnacle.io;

import org.jspecify.annotations.NullMarked;
