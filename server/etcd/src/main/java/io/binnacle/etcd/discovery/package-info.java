/**
 * Cluster discovery: the members of a new cluster find each other through DNS SRV records or by registering with
 * another etcd.
 *
 * <p>The entry point is {@code Founders}, which {@code Server} asks once, blocking the
 * startup thread. This package does not depend on the member being started.
 */
@NullMarked
package io.binnacle.etcd.discovery;

import org.jspecify.annotations.NullMarked;
