/** Tests for fault injection. */
@NullMarked
package io.binnacle.sim.fault;

import org.jspecify.annotations.NullMarked;
