/**
 * {@code etcd gateway}: passes TCP connections on to the members of a cluster and knows nothing of what is said on
 * them.
 *
 * <p>Entry point is {@code GatewayCommand}. A process of its own, with a virtual thread for each direction of a
 * connection, so everything may block. It knows neither members nor their protocols.
 */
@NullMarked
package io.binnacle.proxy.tcp;

import org.jspecify.annotations.NullMarked;
