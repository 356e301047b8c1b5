/**
 * {@code etcdctl}: a client for any etcd v3 cluster, with etcd's commands, output and exit codes.
 *
 * <p>Entry point: {@link io.binnacle.etcdctl.Etcdctl}. Owning thread: the one that runs the program; streams deliver
 * into bounded queues from gRPC's threads. Must not depend on data directory files or server classes.
 */
@NullMarked
package io.binnacle.etcdctl;

import org.jspecify.annotations.NullMarked;
