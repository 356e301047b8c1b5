/**
 * The routes about the members: how they are doing, and who keeps them busy.
 *
 * <p>Entry point: {@link io.binnacle.console.cluster.ClusterMonitor}, which has two threads. The rules that judge a
 * cluster are {@code binnacle doctor}'s, and must not be repeated here.
 */
@NullMarked
package io.binnacle.console.cluster;

import org.jspecify.annotations.NullMarked;
