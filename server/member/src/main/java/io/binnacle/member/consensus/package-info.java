/**
 * The agents around the consensus core. They accept proposals and reads, persist and apply entries, and return the
 * outcomes.
 *
 * <p>{@code Consensus} drives {@code raft}, {@code LogWriter} the log and {@code ApplyLoop} the state. They exchange
 * work through bounded queues, so they can run on separate threads, on a shared thread or in a simulator.
 * {@code MemberAssembly} builds them from an open database and log. This is the only place where Raft and storage meet.
 * Other members are reached through {@code member.transport}, which hides the networking. The rest of the process uses
 * {@code LocalMember}.
 */
@NullMarked
package io.binnacle.member.consensus;

import org.jspecify.annotations.NullMarked;
