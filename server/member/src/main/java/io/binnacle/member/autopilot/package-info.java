/**
 * The frame of what a member does in an operator's place: the modes, the kinds of action, their one record, and the
 * duty that turns observations into actions. docs/adr/0023-autopilot.md has the rules.
 *
 * <p>Entry points: {@code Autopilot}, which any thread may use, and {@code PilotDuty} on the core thread. The pilots
 * live beside what they look after. This package must not depend on the rest of the member.
 */
@NullMarked
package io.binnacle.member.autopilot;

import org.jspecify.annotations.NullMarked;
