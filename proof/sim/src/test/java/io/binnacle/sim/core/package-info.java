/** Tests of the search of the core, and a random walk on its model. */
@NullMarked
package io.binnacle.sim.core;

import org.jspecify.annotations.NullMarked;
