package io.binnacle.console.source;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.console.source.SnapshotCatalog.Findings;
import io.binnacle.console.source.SnapshotCatalog.Saved;
import io.binnacle.console.source.SnapshotCatalog.Unread;
import io.binnacle.restore.Database;
import io.binnacle.restore.DatabaseFacts;
import io.binnacle.toolkit.store.Scratch;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Finds the snapshots in one file on disk, which may be an archive of many. It unpacks one at a time, and either
 * describes it or notes why it cannot be used. One thread runs it, once.
 */
final class Inspection {
    /** Kubernetes renews leases every few seconds, so the last revisions usually have one that dates the snapshot. */
    private static final int TAIL_REVISIONS = 100;

    private final FileTree tree;
    private final Path scratch;
    private final ChangeClassifier changes;
    private final ProgressMeter progress;
    private final List<Saved> saved = new ArrayList<>();
    private final List<Unread> unread = new ArrayList<>();
    private int keyless;

    Inspection(FileTree tree, Path scratch, ChangeClassifier changes, ProgressMeter progress) {
        this.tree = tree;
        this.scratch = scratch;
        this.changes = changes;
        this.progress = progress;
    }

    Findings run(TreeEntry file) {
        Extractor extractor = new Extractor(scratch, progress, tree::includes, this::unpack);
        extractor.walk(file).forEach(failure -> leaveOut(failure.entry(), 0, failure.reason()));
        return new Findings(saved, unread, extractor.others() + keyless);
    }

    private void leaveOut(TreeEntry entry, long revision, String reason) {
        unread.add(new Unread(tree.name(entry), entry.modified(), revision, reason));
    }

    private void unpack(TreeEntry entry, Extractor.Content content) throws IOException {
        if (!tree.contains(entry)) return;
        if (entry.path().endsWith(Unread.UNFINISHED)) throw new IOException("its saving has not finished");
        if (saved.size() + unread.size() > SnapshotCatalog.COUNT_MAX)
            throw new IOException("there are too many snapshots");
        try (Scratch directory = Scratch.in(scratch)) {
            Path plain = content.plain(directory.path());
            try (Database database = Database.open(plain)) {
                check(entry, database, SnapshotHash.check(plain, progress), directory);
            } catch (IOException unreadable) {
                leaveOut(entry, DatabaseFacts.revisionMax(plain), SnapshotFile.reason(unreadable, plain));
            }
        }
    }

    private void check(TreeEntry entry, Database database, SnapshotHash hash, Scratch directory) throws IOException {
        if (hash == SnapshotHash.WRONG) {
            leaveOut(entry, database.facts().revision(), "its checksum is wrong");
        } else if (database.hasKeyBucket()) {
            saved.add(describe(entry, database, hash, directory));
        } else {
            keyless++; // another program's, or that of "etcdctl backup", which saves only the v2 store
        }
    }

    private Saved describe(TreeEntry entry, Database database, SnapshotHash hash, Scratch directory)
            throws IOException {
        long last = database.facts().revision(); // first, as a store would close a database that has no facts
        FileStore store = new FileStore(database, database::leaseTtl, directory);
        AtomicReference<Instant> time = new AtomicReference<>(entry.modified());
        AtomicReference<Bytes> key = new AtomicReference<>(Bytes.EMPTY);
        database.changes(Math.max(1, last - TAIL_REVISIONS), last, (_, pair) -> {
            Instant stated = changes.stated(pair);
            if (stated != null) time.set(stated);
            key.set(Bytes.of(pair.key().toByteArray()));
        });
        Bytes latest = Check.present(key.get());
        return new Saved(
                entry,
                tree.name(entry),
                store.oldest(),
                last,
                Check.present(time.get()),
                hash,
                store.memberIds(),
                latest,
                SnapshotCatalog.fingerprint(store, latest, last));
    }
}
