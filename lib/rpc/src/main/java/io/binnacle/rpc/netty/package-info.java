/**
 * The Netty socket implementation of the rpc interfaces: gRPC over HTTP/2 and HTTP/1.1 on one port, with or without
 * TLS, plus an HTTP/1.1 client.
 *
 * <p>Entry points: {@link io.binnacle.rpc.netty.RpcLoops} (threads), {@link io.binnacle.rpc.netty.RpcServer}
 * (listeners), {@link io.binnacle.rpc.netty.TlsEncryption} (TLS for the listeners) and
 * {@link io.binnacle.rpc.netty.NettyHttpClient}. A connection and all its calls are confined to one event loop. HTTP/2
 * is implemented directly on Netty's connection handler, without a channel per stream: a small unary call costs one
 * read, one copy to the heap, three frames, and one flush shared by all responses in the same loop iteration.
 *
 * <p>Limits: messages are bounded by {@code receiveBytesMax}, unrequested client data by the stream's window (64 KiB),
 * a call's queued output by its water marks, a socket's queued output by
 * {@link io.binnacle.rpc.netty.RpcConfig#SOCKET_BYTES_HIGH} (above which the connection is not read), and headers by
 * {@code headerBytesMax}. This package must not know what the services do.
 */
@NullMarked
package io.binnacle.rpc.netty;

import org.jspecify.annotations.NullMarked;
