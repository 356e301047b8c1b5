/**
 * Tests of the apply loop.
 */
@NullMarked
package io.binnacle.member.applyloop;

import org.jspecify.annotations.NullMarked;
