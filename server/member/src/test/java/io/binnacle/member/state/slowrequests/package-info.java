/** Tests for the text of logged requests. */
@NullMarked
package io.binnacle.member.state.slowrequests;

import org.jspecify.annotations.NullMarked;
