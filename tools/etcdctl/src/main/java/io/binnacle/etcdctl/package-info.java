/**
 * {@code etcdctl}: a client of any etcd v3 cluster, with etcd's commands, outputs and exit codes.
 *
 * <p>Entry point: {@link io.binnacle.etcdctl.Etcdctl}. Owning thread: the one that runs the program; streams deliver on
 * gRPC's threads into bounded queues. Must not know: files of a data directory, the server's classes.
 */
@NullMarked
package io.binnacle.etcdctl;

import org.jspecify.annotations.NullMarked;
