/**
 * What a member may do in an operator's place: the modes, the kinds of action and their one record.
 * docs/adr/0023-autopilot.md has the rules.
 *
 * <p>Entry point: {@code Autopilot}, which any thread may use. Those who decide and act are above it, most of them
 * in {@code safety.autopilot}. This package must not depend on the rest of the member.
 */
@NullMarked
package io.binnacle.member.state.actions;

import org.jspecify.annotations.NullMarked;
