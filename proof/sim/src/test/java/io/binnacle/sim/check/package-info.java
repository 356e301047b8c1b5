/** The judges judged: histories known to be good pass, and each kind of bad one is found. */
@NullMarked
package io.binnacle.sim.check;

import org.jspecify.annotations.NullMarked;
