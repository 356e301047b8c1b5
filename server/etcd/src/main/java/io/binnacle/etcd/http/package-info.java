/**
 * The plain HTTP endpoints of a client port: routing, access control, health, version and debugging.
 *
 * <p>The entry point is {@code ClientHttp}. Runs on the event loops and knows nothing of sockets or TLS.
 */
@NullMarked
package io.binnacle.etcd.http;

import org.jspecify.annotations.NullMarked;
