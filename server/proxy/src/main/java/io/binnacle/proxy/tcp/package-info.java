/**
 * {@code etcd gateway}: forwards TCP connections to a cluster's members without inspecting the traffic.
 *
 * <p>The entry point is {@code GatewayCommand}. It runs as a separate process with one virtual thread per direction of
 * each connection, so any code here may block. It does not depend on members or their protocols.
 */
@NullMarked
package io.binnacle.proxy.tcp;

import org.jspecify.annotations.NullMarked;
