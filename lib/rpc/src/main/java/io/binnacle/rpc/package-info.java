/**
 * The Netty-free interfaces that services are written against, for the gRPC and HTTP server and an HTTP/1.1 client.
 * Also handles key and certificate files.
 *
 * <p>Entry points: {@link io.binnacle.rpc.RpcMethod} and its {@link io.binnacle.rpc.CallHandler} for gRPC methods,
 * {@link io.binnacle.rpc.HttpHandler} for HTTP/1.1, and {@link io.binnacle.rpc.HttpClient} for outgoing requests. A
 * call or exchange and all its callbacks are confined to one {@link io.binnacle.rpc.Loop}; other threads reach them
 * through {@link io.binnacle.rpc.Loop#execute}. The socket implementation is {@code io.binnacle.rpc.netty}; a simulator
 * implements the same interfaces. Nothing here may know what the services do or depend on a network library.
 */
@NullMarked
package io.binnacle.rpc;

import org.jspecify.annotations.NullMarked;
