/**
 * The clients of a simulated cluster. Each calls the gRPC services over unreliable links, times out after a while, and
 * records its requests and responses.
 *
 * <p>Entry point: {@link io.binnacle.sim.client.Workload}. Owning thread: the simulation thread. Must not depend on
 * host internals.
 */
@NullMarked
package io.binnacle.sim.client;

import org.jspecify.annotations.NullMarked;
