/**
 * The Raft log between the consensus core and the disk: writing it, reading it back and trimming it.
 *
 * <p>Entry point: {@code LogWriter}, which runs on the thread that {@code LogHandoff} chooses. The package does not
 * know what entries mean.
 */
@NullMarked
package io.binnacle.member.replication.raftlog;

import org.jspecify.annotations.NullMarked;
