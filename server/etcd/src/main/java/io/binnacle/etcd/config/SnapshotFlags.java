package io.binnacle.etcd.config;

import io.binnacle.etcd.flags.Flags;

/**
 * How often the log is cut by a snapshot, and how much of both is kept.
 *
 * @param snapshotCount as given, 0 for the default
 * @param snapshotCatchupEntries as given, 0 for the default
 */
public record SnapshotFlags(long snapshotCount, int maxSnapshots, long snapshotCatchupEntries, int maxWals) {

    private static final long SNAPSHOT_COUNT_DEFAULT = 10_000;
    private static final long CATCHUP_ENTRIES_DEFAULT = 5_000;

    static SnapshotFlags of(Flags flags) {
        return new SnapshotFlags(
                flags.number("snapshot-count", SNAPSHOT_COUNT_DEFAULT),
                flags.integer("max-snapshots", 5),
                flags.number("snapshot-catchup-entries", CATCHUP_ENTRIES_DEFAULT),
                flags.integer("max-wals", 5));
    }

    /** Number of log entries between snapshots. */
    public long snapshotEntries() {
        return snapshotCount > 0 ? snapshotCount : SNAPSHOT_COUNT_DEFAULT;
    }

    /** Number of entries kept before a snapshot for lagging members. */
    public long catchupEntries() {
        return snapshotCatchupEntries > 0 ? snapshotCatchupEntries : CATCHUP_ENTRIES_DEFAULT;
    }
}
