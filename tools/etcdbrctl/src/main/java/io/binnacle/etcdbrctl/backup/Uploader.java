package io.binnacle.etcdbrctl.backup;

import io.binnacle.archive.Archive;
import io.binnacle.archive.format.DeltaWriter;
import io.binnacle.archive.journal.Item;
import io.binnacle.archive.journal.Tip;
import io.binnacle.base.Check;
import io.binnacle.etcdbrctl.source.MemberConnection;
import io.binnacle.toolkit.cli.Log;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Stores a session's batches in order, retrying each for as long as the store fails. Run by one thread. */
final class Uploader {
    /** With a short period, an idle cluster would otherwise fill the journal. */
    private static final long IDLE_RECORD_NANOS_MIN = TimeUnit.SECONDS.toNanos(15);

    @FunctionalInterface
    private interface Attempt {
        /** Returns false if another writer got ahead. */
        boolean run(boolean repeated) throws IOException;
    }

    private final Context context;
    private final Wakeups wakeups;
    private final long clusterId;
    private Archive archive;
    private long timeline;
    private long recordedNanos;
    private long compactRevision;
    private List<MemberConnection.Voter> voters = List.of();
    private volatile long revision;
    private volatile boolean caughtUp;

    Uploader(Context context, Wakeups wakeups, Relation relation, long clusterId) {
        this.recordedNanos = context.nanoTime() - IDLE_RECORD_NANOS_MIN;
        this.context = context;
        this.wakeups = wakeups;
        this.clusterId = clusterId;
        this.archive = context.archive();
        if (relation instanceof Relation.Continues from) {
            archive = archive.at(from.branch());
            timeline = from.timeline();
            revision = from.revision();
        }
    }

    /** The last stored revision; for any thread. */
    long revision() {
        return revision;
    }

    /** Whether the backup has been complete at some point of this session; for any thread. */
    boolean caughtUp() {
        return caughtUp;
    }

    /** Stores the base that the batches build on; false if another writer got ahead. */
    boolean begin(Base base) throws InterruptedException {
        return persist(BackupEvent.Duty.BASE, _ -> {
            Item item = base.store();
            if (item == null) return false;
            archive = archive.at(item.name().branch());
            timeline = item.timeline();
            revision = item.last();
            wakeups.verifier().wake();
            wakeups.bases().wake();
            return true;
        });
    }

    /** Returns after the last batch, or when another writer got ahead. */
    void drain(Spool spool) throws IOException, InterruptedException {
        while (true) {
            try (Batch captured = spool.take();
                    Batch batch = captured == null ? null : captured.after(revision, context)) {
                wakeups.session().wake();
                if (batch != null && batch.delta() == null && batch.mark() == null) continue; // all in the base
                if (batch == null || !persist(BackupEvent.Duty.DELTA, repeated -> store(batch, repeated))) return;
                revision = batch.revision();
                Batch.Mark mark = batch.mark();
                if (mark != null) {
                    caughtUp = true;
                    compactRevision = mark.compactRevision();
                    context.report(new BackupEvent.Fresh(revision, mark.asOf()));
                    wakeups.flushes().serve(mark.ticket());
                }
            }
        }
    }

    private boolean store(Batch batch, boolean repeated) throws IOException {
        long began = context.nanoTime();
        Batch.Mark mark = batch.mark();
        if (mark != null && !mark.voters().equals(voters)) {
            archive.recordMembers(mark.clusterId(), mark.voters().size());
            voters = mark.voters();
        }
        DeltaWriter delta = batch.delta();
        if (delta == null && !repeated && !worthRecording(batch)) return true;
        if (archive.isMoving(timeline)) return false;
        recordedNanos = began;
        if (delta == null) return archive.idle(timeline, clusterId, batch.revision(), batch.seen());
        Item item = repeated ? arrived(delta) : null;
        if (item == null) {
            item = archive.putDelta(timeline, clusterId, delta, batch.seen());
        } else if (!archive.idle(timeline, clusterId, batch.revision(), batch.seen())) {
            return false;
        }
        if (item == null) return false;
        context.saved(item, began);
        wakeups.flushes().stored(item);
        return true;
    }

    private boolean worthRecording(Batch idle) {
        Batch.Mark mark = Check.present(idle.mark());
        return mark.ticket() != 0
                || mark.hash() != null
                || mark.authState() != 0
                || !mark.leases().equals(LeaseLedger.Update.NONE)
                || mark.compactRevision() != compactRevision
                || context.nanoTime() - recordedNanos >= IDLE_RECORD_NANOS_MIN;
    }

    /** The delta, if an attempt that seemed to fail did store it, though perhaps without what was seen beside it. */
    private @Nullable Item arrived(DeltaWriter delta) throws IOException {
        archive.adopt();
        Tip tip = archive.tip();
        Item last = tip == null || tip.timeline() != timeline ? null : tip.delta();
        return last != null && last.last() == delta.last() ? last : null;
    }

    private boolean persist(BackupEvent.Duty duty, Attempt attempt) throws InterruptedException {
        for (int failures = 0; ; ) {
            long began = context.nanoTime();
            long ticket = wakeups.flushes().open();
            try {
                return attempt.run(failures > 0);
            } catch (IOException e) {
                context.failed(duty, e, began);
                wakeups.flushes().refuse(ticket, Log.describe(e));
            }
            wakeups.retry().await(context.settings().backoff().nanos(++failures));
        }
    }
}
