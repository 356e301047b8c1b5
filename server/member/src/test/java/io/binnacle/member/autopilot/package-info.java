/** Tests for this package. */
@NullMarked
package io.binnacle.member.autopilot;

import org.jspecify.annotations.NullMarked;
