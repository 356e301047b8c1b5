/** Tests for the guard's file. The simulator tests the guard itself, on whole clusters. */
@NullMarked
package io.binnacle.member.safety.guard;

import org.jspecify.annotations.NullMarked;
