/**
 * The leader's view of each member (match index, in-flight messages and liveness), and the votes in an election.
 *
 * <p>Entry point: {@link io.binnacle.raft.tracker.Tracker}. Owned by the consensus thread. Sends no messages.
 */
@NullMarked
package io.binnacle.raft.tracker;

import org.jspecify.annotations.NullMarked;
