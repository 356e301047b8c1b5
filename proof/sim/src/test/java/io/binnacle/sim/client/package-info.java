/** Tests for the simulated clients. */
@NullMarked
package io.binnacle.sim.client;

import org.jspecify.annotations.NullMarked;
