package io.binnacle.console.source;

import java.io.Closeable;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What holds the revisions before a store's own. Thread-safe. */
public sealed interface History extends Closeable permits Snapshots, Backups {
    /** The revisions that it is known to hold. */
    List<Span> spans();

    /** The store to read a revision from, or null. It may have to be unpacked or restored first. */
    @Nullable
    Store storeAt(long revision) throws IOException;

    /** About when a revision was saved, or null. etcd itself keeps no times. */
    @Nullable
    Instant time(long revision);

    /** The last revision that was saved by a time, or 0. */
    long revisionAt(Instant time) throws IOException;
}
