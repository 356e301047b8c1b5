/** Tests for this package. */
@NullMarked
package io.binnacle.member.state.actions;

import org.jspecify.annotations.NullMarked;
