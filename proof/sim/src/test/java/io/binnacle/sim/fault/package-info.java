/** Tests of the faults. */
@NullMarked
package io.binnacle.sim.fault;

import org.jspecify.annotations.NullMarked;
