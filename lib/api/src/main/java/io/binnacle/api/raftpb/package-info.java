/**
 * Records for the messages used by Raft, the WAL and {@code .snap} files: raftpb, walpb, snappb.
 *
 * <p>Encoding matches etcd 3.7: fields are in ascending order, and every field that a 3.7 member sets is written, even
 * if zero. A decoded zero does not reveal whether the field was present, unless the record tracks that. Decoding also
 * accepts 3.6's output. {@code null} bytes mean an absent field; empty bytes mean a zero-length field.
 *
 * <p>Entry points: {@link Entry} between members, {@link WalRecord} in the log. The records are immutable and
 * thread-safe. The package contains no consensus logic.
 */
@NullMarked
package io.binnacle.api.raftpb;

import org.jspecify.annotations.NullMarked;
