/**
 * A small gRPC client over HTTP/2, built on blocking sockets. It uses no library, since loading one takes longer than
 * most tool commands take to run (docs/adr/0014-tools-client.md). Supports all call kinds, deadlines, flow control,
 * keepalive, TLS, forward proxies, Unix sockets and round-robin over several endpoints.
 *
 * <p>Entry point: {@link io.binnacle.client.Channel}. Threading: each connection has one thread, which connects and
 * then reads; callers write and wait for that thread to deliver responses. This package must not know about etcd's
 * messages or retry policy.
 */
@NullMarked
package io.binnacle.client;

import org.jspecify.annotations.NullMarked;
