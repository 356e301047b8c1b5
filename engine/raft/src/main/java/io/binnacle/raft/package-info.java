/**
 * The basic types of the consensus core: entries, messages, states, the work each cycle hands to the caller, and the
 * ports.
 *
 * <p>The core itself is {@link io.binnacle.raft.core.RaftNode}, a function from inputs to outputs with no thread,
 * clock, randomness or I/O of its own. Each concept has a package: {@code quorum} (majority decisions), {@code tracker}
 * (the leader's view of each member), {@code confchange} (membership), {@code log} (durable and in-flight entries),
 * {@code core} (roles). Values here are immutable and may be shared; the core and
 * {@link io.binnacle.raft.MemoryStorage} are owned by the consensus thread. Independent of etcd's commands, files and
 * the network.
 */
@NullMarked
package io.binnacle.raft;

import org.jspecify.annotations.NullMarked;
