/**
 * The agents around the consensus core: proposals and reads in, entries to the log and to apply, outcomes back.
 *
 * <p>{@code Consensus} drives {@code raft}, {@code LogWriter} the log, {@code ApplyLoop} the state; they hand each
 * other work through bounded queues, so that each may have a thread, share one, or be driven by a simulator.
 * {@code MemberStart} puts one member together from its directory. Raft and storage never meet but here. Other members
 * are reached through the ports {@code Transport} and {@code RemoteCluster}; how, is not known here.
 * {@code LocalMember} is what the rest of the process sees.
 */
@NullMarked
package io.binnacle.member.consensus;

import org.jspecify.annotations.NullMarked;
