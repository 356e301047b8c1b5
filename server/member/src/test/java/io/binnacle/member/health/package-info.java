/**
 * Tests of a member's states.
 */
@NullMarked
package io.binnacle.member.health;

import org.jspecify.annotations.NullMarked;
