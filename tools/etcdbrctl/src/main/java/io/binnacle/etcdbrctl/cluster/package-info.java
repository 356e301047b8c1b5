/**
 * How the program reaches the cluster.
 *
 * <p>Entry point: {@link io.binnacle.etcdbrctl.cluster.ClusterFlags}. Any thread may connect. This package must not
 * know about stores or backups.
 */
@NullMarked
package io.binnacle.etcdbrctl.cluster;

import org.jspecify.annotations.NullMarked;
