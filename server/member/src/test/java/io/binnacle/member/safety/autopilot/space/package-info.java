/** Tests for this package. */
@NullMarked
package io.binnacle.member.safety.autopilot.space;

import org.jspecify.annotations.NullMarked;
