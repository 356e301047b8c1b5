/** Tests for the simulator as a whole: they run a few seeds and check that a seed always produces the same run. */
@NullMarked
package io.binnacle.sim;

import org.jspecify.annotations.NullMarked;
