/**
 * The write-ahead log and {@code .snap} files in etcd's format (docs/formats/wal.md).
 *
 * <p>Entry points: {@link io.binnacle.wal.Wal} for the log of a running member, {@link io.binnacle.wal.WalReading} for
 * reading one offline, {@link io.binnacle.wal.SnapFiles}, {@link io.binnacle.wal.MembershipDocument}. A log is confined
 * to the log writer's thread, except for its {@link io.binnacle.wal.SegmentPipeline}, which is a separate agent.
 * Nothing here depends on Raft: entries and states are wire-format records.
 */
@NullMarked
package io.binnacle.wal;

import org.jspecify.annotations.NullMarked;
