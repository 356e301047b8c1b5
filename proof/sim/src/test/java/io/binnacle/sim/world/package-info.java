@NullMarked
package io.binnacle.sim.world;

import org.jspecify.annotations.NullMarked;
