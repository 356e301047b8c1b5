/** Tests for this package. */
@NullMarked
package io.binnacle.member.state.commands;

import org.jspecify.annotations.NullMarked;
