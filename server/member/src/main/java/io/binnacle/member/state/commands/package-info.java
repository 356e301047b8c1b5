/**
 * Applies commands to keys, leases, users, alarms and membership in log order. The same log always produces the same
 * state.
 *
 * <p>The entry point is {@code Applier}. Only the apply agent changes state. Anything other threads read is either
 * immutable ({@code AuthView}, the store's view) or thread-safe ({@code Leases} documents which parts). Nothing here
 * reads a clock, uses randomness or knows about the network; checks of local state belong in {@code admission}.
 */
@NullMarked
package io.binnacle.member.state.commands;

import org.jspecify.annotations.NullMarked;
