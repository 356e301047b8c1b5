/**
 * The {@code etcd grpc-proxy} command: flags, listeners, HTTP endpoints and metrics around {@code io.binnacle.proxy}.
 *
 * <p>The entry point is {@code ProxyCommand}. Requests run on the event loops. Reaches members only as a client.
 */
@NullMarked
package io.binnacle.etcd.proxy;

import org.jspecify.annotations.NullMarked;
