/**
 * {@code etcd grpc-proxy}: serves clients as a member would, by relaying responses from a cluster's members (ADR 0015).
 *
 * <p>The entry point is {@code GrpcProxy}. Messages pass through as bytes unless a namespace, the cache or watch
 * coalescing needs to inspect them. Client-facing work runs on the {@code rpc} event loops; each upstream call has a
 * virtual thread, which may block. The package depends only on the {@code rpc} interfaces and the {@code client}, not
 * on member internals or a transport.
 */
@NullMarked
package io.binnacle.proxy.grpc;

import org.jspecify.annotations.NullMarked;
