/**
 * {@code etcd grpc-proxy}: answers clients as a member would, with what the members of a cluster say (ADR 0015).
 *
 * <p>Entry point is {@code GrpcProxy}. Messages pass through as bytes unless a namespace, the cache or shared watching
 * need to look into them. Towards clients everything happens on the loops of {@code rpc}; towards the cluster each call
 * has a virtual thread, which may block. It knows no member's insides and no transport, only the ports of {@code rpc}
 * and the {@code client}.
 */
@NullMarked
package io.binnacle.proxy.grpc;

import org.jspecify.annotations.NullMarked;
