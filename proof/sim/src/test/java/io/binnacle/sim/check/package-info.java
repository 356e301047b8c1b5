/** Tests for the checkers: known-good histories pass, and each kind of bad history is detected. */
@NullMarked
package io.binnacle.sim.check;

import org.jspecify.annotations.NullMarked;
