/**
 * Tests of a member's states.
 */
@NullMarked
package io.binnacle.member.state.health;

import org.jspecify.annotations.NullMarked;
