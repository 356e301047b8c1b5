/** The rules of membership, as tables of cases. */
@NullMarked
package io.binnacle.member.safety.autopilot.membership;

import org.jspecify.annotations.NullMarked;
