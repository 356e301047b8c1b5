/**
 * The client side of gRPC over HTTP/2, small, on blocking sockets and without a library, since loading one takes longer
 * than most commands of a tool run (docs/adr/0014-tools-client.md): calls of any kind, deadlines, flow control,
 * keepalive, TLS, Unix sockets, and several endpoints taken in turn.
 *
 * <p>Entry point: {@link io.binnacle.client.Channel}. Owning threads: one per connection, which connects and then
 * reads; callers write, and wait for what it hands them. Must not know: etcd's messages, what is asked again.
 */
@NullMarked
package io.binnacle.client;

import org.jspecify.annotations.NullMarked;
