package io.binnacle.etcdbrctl.backup;

import io.binnacle.archive.BaseFile;
import io.binnacle.archive.journal.Item;
import io.binnacle.archive.journal.LiveHash;
import io.binnacle.archive.journal.Observation;
import io.binnacle.base.Bytes;
import io.binnacle.base.text.LongWork;
import io.binnacle.etcdbrctl.source.MemberConnection;
import io.binnacle.io.GradualOutput;
import io.binnacle.io.GradualShrink;
import io.binnacle.io.SystemDisk;
import io.binnacle.io.WriteBehind;
import io.binnacle.restore.Database;
import io.binnacle.restore.DatabaseFacts;
import io.binnacle.toolkit.cli.Log;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot on its way to the store. It waits in a file, because its name holds its revision, and so that a slow store
 * cannot keep the member's read transaction open. Used by one thread at a time.
 */
final class Base implements Closeable {
    private final Context context;
    private final MemberConnection member;
    private final long beganNanos;
    /** Null if another writer has begun a timeline for the cluster meanwhile. */
    private final Relation.@Nullable Proven relation;

    private final long authState;
    private final BaseFile file;
    private final long compactRevision;
    private final Bytes digest;
    private @Nullable LiveHash hash;

    /** Fetches a snapshot, and throws if it shows that the cluster is a stranger after all. */
    Base(Context context, MemberConnection member, Relation presumed, boolean isFinal)
            throws IOException, InterruptedException {
        this.context = context;
        this.member = member;
        beganNanos = context.nanoTime();
        authState = member.authState(); // first, so that a change during the snapshot causes another
        Path path = Files.createTempFile(context.scratch(), "base", ".db");
        try {
            Instant taken = fetch(context, member, path);
            try (Database database = Database.open(path, context::progress)) {
                DatabaseFacts facts = database.facts();
                file = new BaseFile(path, true, facts.revision(), taken, isFinal, context::progress);
                compactRevision = Math.max(0, facts.compactRevision());
                digest = Digest.of(database, facts.revision());
                relation = confirm(presumed, database);
            }
        } catch (IOException | InterruptedException e) {
            GradualShrink.delete(new SystemDisk(), path);
            throw e;
        }
    }

    private Relation.@Nullable Proven confirm(Relation presumed, Database snapshot)
            throws IOException, InterruptedException {
        try {
            return switch (presumed) {
                case Relation.Proven proven -> proven;
                case Relation.Unproven open -> open.check().confirm(open, snapshot);
            };
        } catch (IOException refused) {
            askHash(); // a damaged member looks like a stranger
            throw refused;
        }
    }

    /** Returns a time by which the state in the snapshot existed. */
    private static Instant fetch(Context context, MemberConnection member, Path path)
            throws IOException, InterruptedException {
        AtomicReference<@Nullable Instant> taken = new AtomicReference<>();
        LongWork work =
                new LongWork(context::nanoTime, text -> context.progress("still fetching the snapshot: " + text));
        AtomicLong fetchedBytes = new AtomicLong();
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.WRITE);
                WriteBehind disk = new WriteBehind(path, file, GradualOutput.STEP_BYTES)) {
            member.snapshot((part, remainingBytes) -> {
                taken.compareAndSet(null, context.now());
                context.settings().baseLimit().await(part.remaining());
                long doneBytes = fetchedBytes.addAndGet(part.remaining());
                while (part.hasRemaining()) disk.wrote(file.write(part));
                work.reached(doneBytes, doneBytes + remainingBytes);
            });
        } catch (IOException e) {
            throw new IOException("fetching a snapshot into " + path.getParent() + ": " + Log.describe(e), e);
        }
        return Objects.requireNonNullElseGet(taken.get(), context::now);
    }

    long revision() {
        return file.revision();
    }

    /** Throws unless a second member confirms the snapshot, or nothing contradicts it. */
    void crossCheck() throws IOException, InterruptedException {
        if (askHash() || !(relation instanceof Relation.Continues own)) return;
        try (Database snapshot = Database.open(file.file(), context::progress)) {
            new ChainCrossCheck(context, own).require(snapshot, member.url());
        }
    }

    /** Fetches the hash to verify against, unless the member has just died. Returns whether a second member has it. */
    private boolean askHash() throws HashCrossCheck.Outvoted, InterruptedException {
        HashCrossCheck check;
        long began = context.nanoTime();
        try {
            check = HashCrossCheck.take(context, member, revision());
        } catch (IOException e) {
            context.failed(
                    BackupEvent.Duty.WATCH, new IOException("no hash for the snapshot: " + e.getMessage(), e), began);
            return false;
        }
        check.requireNotOutvoted(member);
        hash = check.hash();
        return check.confirmed();
    }

    /** Uploads the snapshot; null if another writer began a timeline meanwhile. May be repeated after a failure. */
    @Nullable
    Item store() throws IOException {
        if (relation == null) return null;
        Observation seen = new Observation(Map.of(), Set.of(), false, compactRevision, authState, hash, digest);
        Item item = switch (relation) {
            case Relation.Continues own -> context.archive().at(own.branch()).putBase(own.timeline(), file, seen);
            case Relation.Begins begins -> context.archive().beginTimeline(begins.start(), file, seen);
        };
        if (item == null) return null;
        context.settleIn(item.name().branch());
        context.saved(item, beganNanos);
        return item;
    }

    @Override
    public void close() throws IOException {
        GradualShrink.delete(new SystemDisk(), file.file());
    }
}
