package io.binnacle.restore;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.backend.Bucket;
import io.binnacle.backend.MetaKeys;
import io.binnacle.backend.RevisionKey;
import io.binnacle.base.Bytes;
import io.binnacle.bolt.BoltCursor;
import io.binnacle.bolt.BoltFile;
import io.binnacle.bolt.BoltOptions;
import io.binnacle.bolt.BoltSnapshot;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Appends recorded changes to a snapshot's file, as the records that etcd wrote for them.
 *
 * <p>Changes arrive in batches of whole revisions, and a batch's checksum is known only at its end. So the file notes
 * the last confirmed revision, and whatever lies beyond it is removed on opening: a replay may be killed at any moment.
 */
public final class Replay implements Closeable {
    /** Key in bucket {@code meta}: the last confirmed revision. {@link Rewrite} leaves it out. */
    static final Bytes CONFIRMED = Bytes.utf8("replayConfirmedRev");

    private static final Bytes RECORDS = Bucket.KEY.bucketName();

    /** Thrown for a change that does not continue the database's history. */
    public static final class Mismatch extends IOException {
        private Mismatch(String message) {
            super(message);
        }
    }

    private final Path path;
    private final BoltFile file;
    private final Batches batches;
    private final Consumer<String> notes;
    private long compactRevision;
    private long confirmed;
    /** The revision of the batch's latest change; 0 between batches. */
    private long main;

    private long sub;
    private boolean finished;

    private Replay(Path path, BoltFile file, Consumer<String> notes) {
        this.path = path;
        this.file = file;
        this.batches = new Batches(file);
        this.notes = notes;
    }

    /**
     * Opens a snapshot's file, or one that an earlier replay left.
     *
     * @param durable whether the file must survive a power failure
     * @param notes is told how far a long pass has come, here and in the result of {@link #finish}
     */
    public static Replay open(Path path, boolean durable, Consumer<String> notes) throws IOException {
        Replay replay =
                new Replay(path, BoltAccess.open(path, BoltOptions.defaults().withNoSync(!durable), notes), notes);
        try {
            BoltAccess.run(path, replay::resume);
            return replay;
        } catch (IOException e) {
            replay.batches.close();
            replay.file.close();
            throw e;
        }
    }

    private void resume() throws IOException {
        try (BoltSnapshot state = file.snapshot()) {
            DatabaseFacts facts = DatabaseFacts.of(state);
            Bytes noted = BoltAccess.bucket(state, Bucket.META).get(CONFIRMED);
            compactRevision = facts.compactRevision();
            confirmed = noted == null ? facts.revision() : MetaKeys.number(noted);
        }
        confirm();
        discard();
    }

    /** The snapshot's compact revision, or -1. */
    public long compactRevision() {
        return compactRevision;
    }

    /** The last confirmed revision. */
    public long revision() {
        return confirmed;
    }

    /**
     * Adds the batch's next change. One that the database already has is compared and dropped.
     *
     * @throws Mismatch if revisions are missing or out of order, or the database has another change in this place
     */
    public void add(boolean delete, KeyValue pair) throws IOException {
        advance(pair.modRevision());
        if (main <= compactRevision) return;
        Bytes key = delete ? RevisionKey.tombstone(main, sub) : RevisionKey.put(main, sub);
        Bytes record = delete ? tombstone(pair.key()) : pair.encoded();
        BoltAccess.run(path, () -> {
            if (main > confirmed) {
                batches.put(RECORDS, key, record);
            } else if (!Objects.equals(record, batches.writer().get(RECORDS, key))) {
                throw new Mismatch("revision " + main + " belongs to another history than the one restored so far");
            }
        });
    }

    static Bytes tombstone(Bytes key) {
        return new KeyValue(key, 0, 0, 0, Bytes.EMPTY, 0).encoded();
    }

    private void advance(long revision) throws Mismatch {
        long next = Math.max(main, confirmed) + 1;
        if (revision > next) throw new Mismatch("revisions " + next + " to " + (revision - 1) + " are missing");
        if (revision < Math.max(main, 1)) throw new Mismatch("revision " + revision + " is out of order");
        sub = revision == main ? sub + 1 : 0;
        main = revision;
    }

    /** Ends a batch whose checksum was right. */
    public void confirm() throws IOException {
        confirmed = Math.max(confirmed, main);
        main = 0;
        BoltAccess.run(path, () -> batches.put(Bucket.META.bucketName(), CONFIRMED, MetaKeys.number(confirmed)));
    }

    /** Removes the changes of an unconfirmed batch, and commits the rest. */
    private void discard() throws IOException {
        main = 0;
        BoltAccess.run(path, () -> {
            batches.commit();
            try (BoltSnapshot state = file.snapshot()) {
                BoltCursor cursor = BoltAccess.bucket(state, Bucket.KEY).cursor();
                for (boolean more = cursor.seek(RevisionKey.put(confirmed + 1, 0)); more; more = cursor.next()) {
                    batches.writer().delete(RECORDS, cursor.key());
                    batches.count(cursor.valueLength());
                }
            }
            batches.commit();
        });
    }

    /** Hands the file over for reading, with the confirmed changes. */
    public Database finish() throws IOException {
        discard();
        batches.close();
        finished = true;
        return new Database(path, file, notes);
    }

    /** Saves the progress, unless the file was handed over. */
    @Override
    public void close() throws IOException {
        if (finished) return;
        BoltAccess.run(path, () -> {
            try (file;
                    batches) {
                batches.commit();
            }
        });
    }
}
