/**
 * Quorum decisions: member sets, majorities, and the two overlapping majorities of a joint configuration (thesis §4.3).
 *
 * <p>Values are immutable, and queries do not allocate. Entry point: {@link io.binnacle.raft.quorum.JointQuorum}.
 * Independent of logs and messages.
 */
@NullMarked
package io.binnacle.raft.quorum;

import org.jspecify.annotations.NullMarked;
