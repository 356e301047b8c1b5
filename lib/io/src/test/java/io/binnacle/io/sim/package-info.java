/** Tests that the fault-injecting implementations keep the guarantees of the real ones and break nothing else. */
@NullMarked
package io.binnacle.io.sim;

import org.jspecify.annotations.NullMarked;
