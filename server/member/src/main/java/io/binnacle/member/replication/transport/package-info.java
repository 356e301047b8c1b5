/**
 * The interfaces through which a member reaches the others: {@code Transport} for Raft messages and snapshots, and
 * {@code RemoteCluster} for the questions it asks before it has joined.
 *
 * <p>{@code http}, {@code cluster} and the simulator implement them, and each interface names its threads. The package
 * depends neither on the agents that call it nor on the network.
 */
@NullMarked
package io.binnacle.member.replication.transport;

import org.jspecify.annotations.NullMarked;
