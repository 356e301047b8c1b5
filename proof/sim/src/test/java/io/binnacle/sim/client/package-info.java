/** Tests of the clients. */
@NullMarked
package io.binnacle.sim.client;

import org.jspecify.annotations.NullMarked;
