/**
 * Turns URLs and TLS files into addresses and listeners, for a member and for the gRPC proxy.
 *
 * <p>The entry points are {@code ClientListeners} and {@code TlsSide}, used by the starting thread. Does not know what
 * the listeners serve.
 */
@NullMarked
package io.binnacle.etcd.net;

import org.jspecify.annotations.NullMarked;
