package io.binnacle.etcdbrctl.backup;

import io.binnacle.archive.Archive;
import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Item;
import io.binnacle.etcdbrctl.cli.Log;
import io.binnacle.etcdbrctl.cluster.Cluster;
import java.io.IOException;
import java.nio.file.Path;

/** What all parts of a running backup share. */
record Context(Cluster cluster, Archive archive, BackupSettings settings, Path scratch, BackupListener listener) {

    void report(BackupEvent event) {
        listener.on(event);
    }

    /** Reports the failure of an attempt that began at this {@link System#nanoTime}, unless stopping caused it. */
    void failed(BackupEvent.Duty duty, IOException cause, long beganNanos) throws InterruptedException {
        if (Thread.interrupted()) throw new InterruptedException();
        report(new BackupEvent.Failed(duty, Log.describe(cause), System.nanoTime() - beganNanos));
    }

    /** Lists the store and reports what it holds. */
    Catalog survey() throws IOException {
        Catalog catalog = archive.catalog();
        Timeline timeline = catalog.current();
        if (timeline != null && !timeline.bases().isEmpty()) {
            Item base = timeline.bases().getLast();
            Fact.Verified verdict = catalog.lastVerdict();
            report(new BackupEvent.Surveyed(
                    Stored.of(base),
                    timeline.deltasAfter(base.last()).stream().map(Stored::of).toList(),
                    catalog.storedBytes(),
                    verdict != null && verdict.passed() ? verdict.time() : null));
        }
        return catalog;
    }

    /** Reports an object whose making began at this {@link System#nanoTime}. */
    Stored saved(Item item, long beganNanos) {
        Stored stored = Stored.of(item);
        report(new BackupEvent.Saved(stored, System.nanoTime() - beganNanos));
        return stored;
    }
}
