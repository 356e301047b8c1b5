/** Tests for this package. */
@NullMarked
package io.binnacle.member.safety.standby;

import org.jspecify.annotations.NullMarked;
