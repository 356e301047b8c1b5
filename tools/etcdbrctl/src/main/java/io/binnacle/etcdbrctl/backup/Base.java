package io.binnacle.etcdbrctl.backup;

import io.binnacle.archive.BaseFile;
import io.binnacle.archive.journal.Item;
import io.binnacle.archive.journal.LiveHash;
import io.binnacle.archive.journal.Observation;
import io.binnacle.base.Bytes;
import io.binnacle.etcdbrctl.cli.Log;
import io.binnacle.io.GradualOutput;
import io.binnacle.io.GradualShrink;
import io.binnacle.io.SystemDisk;
import io.binnacle.restore.Database;
import io.binnacle.restore.DatabaseFacts;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot on its way to the store. It waits in a file, because its name holds its revision, and so that a slow store
 * cannot keep the member's read transaction open. Used by one thread at a time.
 */
final class Base implements Closeable {
    private final long beganNanos = System.nanoTime();
    private final Context context;
    private final Standing standing;
    private final long clusterId;
    private final long authState;
    private final BaseFile file;
    private final long compactRevision;
    private final Bytes digest;
    private @Nullable LiveHash hash;

    /** Fetches a snapshot from the member whose standing this is. */
    Base(Context context, Member member, Standing standing, boolean isFinal) throws IOException, InterruptedException {
        this.context = context;
        this.standing = standing;
        authState = member.authState(); // first, so that a change during the snapshot causes another
        clusterId = member.head().getClusterId();
        Path path = Files.createTempFile(context.scratch(), "base", ".db");
        try {
            Instant taken;
            try (GradualOutput out =
                    new GradualOutput(FileChannel.open(path, StandardOpenOption.WRITE), GradualOutput.STEP_BYTES)) {
                taken = member.snapshot(out, context.settings().baseLimit());
            }
            try (Database database = Database.open(path)) {
                DatabaseFacts facts = database.facts();
                file = new BaseFile(path, true, facts.revision(), taken, isFinal);
                compactRevision = Math.max(0, facts.compactRevision());
                digest = Digest.of(database, facts.revision());
            }
        } catch (IOException e) {
            GradualShrink.delete(new SystemDisk(), path);
            throw new IOException("fetching a snapshot into " + context.scratch() + ": " + Log.describe(e), e);
        } catch (InterruptedException e) {
            GradualShrink.delete(new SystemDisk(), path);
            throw e;
        }
    }

    long revision() {
        return file.revision();
    }

    /** Asks for the hash to verify against. If the member has just died, the snapshot is all the more worth storing. */
    void askHash(Member member) throws InterruptedException {
        long began = System.nanoTime();
        try {
            hash = member.hash(revision());
        } catch (IOException e) {
            context.failed(
                    BackupEvent.Duty.WATCH, new IOException("no hash for the snapshot: " + e.getMessage(), e), began);
        }
    }

    /** Uploads the snapshot; null if another writer began a timeline meanwhile. May be repeated after a failure. */
    @Nullable
    Item store() throws IOException {
        Observation seen = new Observation(Map.of(), Set.of(), false, compactRevision, authState, hash, digest);
        Item item = standing instanceof Standing.Diverged diverged
                ? context.archive().beginTimeline(standing.timeline(), clusterId, diverged.reason(), file, seen)
                : context.archive().putBase(standing.timeline(), file, seen);
        if (item != null) context.saved(item, beganNanos);
        return item;
    }

    @Override
    public void close() throws IOException {
        GradualShrink.delete(new SystemDisk(), file.file());
    }
}
