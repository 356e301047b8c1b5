/**
 * Drives the Raft core: takes proposals, reads and peers' messages, and passes entries to the log and the apply loop.
 *
 * <p>{@code MemberAssembly} builds the agents from an open database and log. They exchange work through bounded queues,
 * so they can share a thread or run in a simulator. The rest of the process uses the ports of {@code LocalMember}.
 */
@NullMarked
package io.binnacle.member.replication.consensus;

import org.jspecify.annotations.NullMarked;
