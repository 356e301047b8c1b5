/** Tests for this package. */
@NullMarked
package io.binnacle.member.autopilot.space;

import org.jspecify.annotations.NullMarked;
