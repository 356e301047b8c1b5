/** Tests for the rules of a repair. The simulator tests whole repairs. */
@NullMarked
package io.binnacle.member.autopilot.repair;

import org.jspecify.annotations.NullMarked;
