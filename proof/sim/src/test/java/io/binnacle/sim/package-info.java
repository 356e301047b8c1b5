/** Tests of the simulator as a whole: some seeds, and that a seed always leads the same lives. */
@NullMarked
package io.binnacle.sim;

import org.jspecify.annotations.NullMarked;
