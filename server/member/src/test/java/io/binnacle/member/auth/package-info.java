/** Tests for passwords and tokens. */
@NullMarked
package io.binnacle.member.auth;

import org.jspecify.annotations.NullMarked;
