/**
 * The Raft state machine, split by concern: roles, elections, replication, reads and membership.
 *
 * <p>The entry point, and the only public type apart from its status, is {@link io.binnacle.raft.core.RaftNode}. Owned
 * by the consensus thread. {@code Core} holds the state and the role transitions; {@code LeaderRole},
 * {@code CandidateRole} and {@code FollowerRole} dispatch messages for each role; {@code Elections},
 * {@code Replication}, {@code Reads} and {@code Memberships} do the work. Reads no clock, does no I/O, and takes
 * randomness only from the given generator.
 */
@NullMarked
package io.binnacle.raft.core;

import org.jspecify.annotations.NullMarked;
