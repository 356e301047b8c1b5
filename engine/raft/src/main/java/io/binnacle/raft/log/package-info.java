/**
 * The core's view of the log: the stored entries, followed by those that are not yet durable.
 *
 * <p>Entry point: {@link io.binnacle.raft.log.RaftLog}. Owned by the consensus thread. Independent of members and
 * messages.
 */
@NullMarked
package io.binnacle.raft.log;

import org.jspecify.annotations.NullMarked;
