/** Tests for the checkers: each kind of bad history is detected. That good ones pass is shown by every seed. */
@NullMarked
package io.binnacle.sim.check;

import org.jspecify.annotations.NullMarked;
