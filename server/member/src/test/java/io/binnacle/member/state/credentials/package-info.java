/** Tests for passwords and tokens. */
@NullMarked
package io.binnacle.member.state.credentials;

import org.jspecify.annotations.NullMarked;
