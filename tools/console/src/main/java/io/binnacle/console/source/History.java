package io.binnacle.console.source;

import java.io.Closeable;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What holds revisions: a cluster or a file, snapshots, or backups. Thread-safe. */
public sealed interface History extends Closeable permits Store, Snapshots, Backups {
    default Origin origin() {
        return switch (this) {
            case ClusterStore _ -> Origin.CLUSTER;
            case FileStore _, Snapshots _ -> Origin.SNAPSHOT;
            case Backups _ -> Origin.BACKUP;
        };
    }

    /** The revisions that it is known to hold. */
    List<Span> spans() throws IOException;

    /** The store to read a revision from, or null. It may have to be unpacked or restored first. */
    @Nullable
    Store storeAt(long revision) throws IOException;

    /** About when a revision was saved, or null. etcd itself keeps no times. */
    default @Nullable Instant time(long revision) {
        return null;
    }

    /** The last revision that was saved by a time, or 0. */
    default long revisionAt(Instant time) throws IOException {
        return 0;
    }
}
