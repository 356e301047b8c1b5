/**
 * The clients of a simulated cluster: each asks through the gRPC services over links that break, gives up after a
 * while, and writes down what it asked and what it heard.
 *
 * <p>Entry point: {@link io.binnacle.sim.client.Workload}. Owning thread: the world's. Must not know: what goes on
 * inside a host.
 */
@NullMarked
package io.binnacle.sim.client;

import org.jspecify.annotations.NullMarked;
