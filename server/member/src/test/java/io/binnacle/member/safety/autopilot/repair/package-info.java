/** Tests for the rules of a repair. The simulator tests whole repairs. */
@NullMarked
package io.binnacle.member.safety.autopilot.repair;

import org.jspecify.annotations.NullMarked;
