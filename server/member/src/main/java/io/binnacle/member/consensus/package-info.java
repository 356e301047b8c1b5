/**
 * The agents around the consensus core. They accept proposals and reads, persist and apply entries, and return the
 * outcomes.
 *
 * <p>{@code Consensus} drives {@code raft}, {@code LogWriter} the log and {@code ApplyLoop} the state. They exchange
 * work through bounded queues, so they can run on separate threads, on a shared thread or in a simulator.
 * {@code MemberStart} assembles a member from its directory. This is the only place where Raft and storage meet. Other
 * members are reached through the {@code Transport} and {@code RemoteCluster} interfaces, which hide the networking.
 * The rest of the process uses {@code LocalMember}.
 */
@NullMarked
package io.binnacle.member.consensus;

import org.jspecify.annotations.NullMarked;
