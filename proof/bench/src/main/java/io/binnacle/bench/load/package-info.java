/**
 * Load generators: h2load, etcd's {@code benchmark}, and our own, which uses grpc-java with pre-encoded requests so
 * that the client costs little compared with the server.
 *
 * <p>Entry points: {@link io.binnacle.bench.load.ClosedLoop} (as fast as the server responds),
 * {@link io.binnacle.bench.load.PacedLoop} (at a fixed rate), {@link io.binnacle.bench.load.H2Load}. Each is driven by
 * the caller's thread; responses arrive on the connections' event loop. Does not depend on scenarios.
 */
@NullMarked
package io.binnacle.bench.load;

import org.jspecify.annotations.NullMarked;
