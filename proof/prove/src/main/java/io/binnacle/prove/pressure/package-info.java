/**
 * Runs one seeded workload on real etcd and on a server with default settings, both under a real memory limit. From
 * 512 MiB on, whatever etcd serves, that server must serve too, and a light client beside it must hardly be later.
 *
 * <p>Entry point: {@code PressureProof}. Each client has its own thread, and an interrupt ends it. Uses only processes
 * and their ports.
 */
@NullMarked
package io.binnacle.prove.pressure;

import org.jspecify.annotations.NullMarked;
