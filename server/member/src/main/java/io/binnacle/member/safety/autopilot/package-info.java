/**
 * The three pilots that act in an operator's place: for space, for repairs and for the membership.
 * docs/adr/0023-autopilot.md has the rules.
 *
 * <p>Each runs on the core thread, and leaves its decisions to pure {@code …Rules}. Every action passes the gate in
 * {@code state.actions}. No pilot depends on another.
 */
@NullMarked
package io.binnacle.member.safety.autopilot;

import org.jspecify.annotations.NullMarked;
