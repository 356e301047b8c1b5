package io.binnacle.etcdbrctl.backup;

import io.binnacle.archive.journal.LiveHash;
import io.binnacle.etcdbrctl.schedule.Scheduler;
import io.binnacle.etcdbrctl.source.MemberConnection;
import io.binnacle.etcdbrctl.source.WatchFeed;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Follows one member on one timeline, until the member fails or another writer gets ahead. It has three threads.
 *
 * <ol>
 *   <li>The capture thread appends the watch's changes to an open delta.
 *   <li>Each period, the session's thread reads the member's leases and revision into a {@link Batch.Mark}.
 *   <li>When the watch reaches that revision, the delta is closed and added to the {@link Spool}.
 *   <li>The upload thread stores the delta and its journal record, and reports the backup as fresh up to the mark.
 * </ol>
 */
final class WatchSession {
    /** How long a period's delta may wait for the times of leases. The rest are asked for between periods. */
    private static final long ASKING_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(200);

    private static final long REQUESTED_ASKING_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);

    /** What a session does first, while the changes already go to the spool. */
    @FunctionalInterface
    interface Opening {
        /** Returns the base that the changes build on, which the session closes; null if they continue the store. */
        @Nullable
        Base open() throws IOException, InterruptedException;
    }

    private final Context context;
    private final Wakeups wakeups;
    private final MemberConnection member;
    private final long startRevision;
    private final Spool spool;
    private final LeaseLedger leases;
    private final Capture capture;
    private final Uploader uploader;
    /** Completed by whoever ends the session first, with a failure or without. */
    private final CompletableFuture<Optional<IOException>> outcome = new CompletableFuture<>();

    private volatile boolean opened;
    private long authState = -1;
    private long markedTicket;

    WatchSession(Context context, Wakeups wakeups, MemberConnection member, Uploader uploader, long startRevision) {
        this.context = context;
        this.wakeups = wakeups;
        this.member = member;
        this.uploader = uploader;
        this.startRevision = startRevision;
        this.spool = new Spool(context.scheduler(), context.settings().spoolBytesMax());
        this.leases = new LeaseLedger(wakeups.session()::wake);
        this.capture = new Capture(context, spool, leases, startRevision);
    }

    /**
     * Stores the base, if there is one, and the changes after it. What has arrived is stored even if the member fails.
     * The watch comes first, because the cluster may compact a large base's revision before all of it has arrived.
     */
    void run(Opening opening) throws IOException, InterruptedException {
        // Older servers lose the deletions at the compact revision. Starting one revision early makes them refuse
        // such a watch.
        try (spool;
                WatchFeed changes = member.watch(startRevision);
                Scheduler.Task reading = context.start("capture", () -> read(changes));
                capture) {
            Base base = opening.open();
            opened = true;
            wakeups.hash().set(null); // it may be of another timeline
            try (Scheduler.Task storing = context.start("upload", () -> store(base))) {
                try (changes;
                        reading) {
                    long revision = base == null ? startRevision : base.revision();
                    context.report(new BackupEvent.Following(member.url(), revision));
                    pace();
                } catch (IOException e) {
                    end(e);
                }
                storing.join(Long.MAX_VALUE);
            }
        }
        Optional<IOException> failure = outcome.join();
        if (failure.isPresent()) throw failure.get();
    }

    /** Whether the backup has been complete at some point; for any thread. */
    boolean caughtUp() {
        return uploader.caughtUp();
    }

    /** Stops reading from the member; for any thread. */
    void end(@Nullable IOException failure) {
        outcome.complete(Optional.ofNullable(failure));
        if (opened) member.close(); // a base that is on its way is worth having without the watch
        wakeups.session().wake();
    }

    private void read(WatchFeed changes) throws InterruptedException {
        try {
            capture.read(changes);
        } catch (IOException e) {
            end(e);
        }
    }

    private void store(@Nullable Base base) throws InterruptedException {
        try {
            if (base != null) {
                try (base) {
                    base.crossCheck();
                    if (!uploader.begin(base)) return;
                }
                if (!spool.hasRoom()) {
                    context.report(new BackupEvent.Warning("the spool filled up during the full snapshot; if a gap"
                            + " follows, raise --delta-snapshot-spool-limit and --delta-snapshot-memory-limit"));
                }
            }
            uploader.drain(spool);
        } catch (IOException e) {
            end(e);
        } finally {
            end(null);
        }
    }

    private void pace() throws IOException, InterruptedException {
        long dueNanos = context.nanoTime();
        boolean owed = false;
        // The capture ends before its thread is interrupted, which would close the open delta's file.
        try (capture) {
            while (!outcome.isDone()) {
                if (context.nanoTime() - dueNanos >= 0) {
                    dueNanos = context.nanoTime()
                            + context.settings().deltaPeriod().toNanos();
                    context.report(new BackupEvent.Observed(sight().revision(), uploader.revision()));
                    owed = true;
                }
                long ticket = wakeups.flushes().open();
                if ((owed || ticket > markedTicket) && !capture.behind() && !spool.backlogged()) {
                    mark(ticket);
                    owed = false;
                } else if (!askAboutLease()) {
                    wakeups.session().await(dueNanos - context.nanoTime());
                }
            }
        }
    }

    private void mark(long ticket) throws IOException, InterruptedException {
        // This call goes through the log, so the member's local answers below are up to date.
        long auth = member.authState();
        long newAuth = auth == authState ? 0 : auth;
        if (newAuth != 0) wakeups.bases().wake();
        authState = auth;
        long[] listed = member.leases();
        Set<Long> ended = leases.listed(listed);
        long until = context.nanoTime() + (ticket == 0 ? ASKING_NANOS_MAX : REQUESTED_ASKING_NANOS_MAX);
        for (boolean more = true; more && until - context.nanoTime() > 0; ) more = askAboutLease();
        long compactRevision = member.compactRevision();
        LiveHash hash = wakeups.hash().getAndSet(null);
        Instant asOf = context.now();
        List<MemberConnection.Voter> voters = member.voters();
        MemberConnection.Head head = sight();
        LeaseLedger.Update news = leases.news(listed, ended);
        capture.mark(new Batch.Mark(
                head.revision(), asOf, news, compactRevision, newAuth, head.clusterId(), voters, hash, ticket));
        markedTicket = ticket;
    }

    /** Reads the cluster's revision, which also dates the changes that the watch has yet to bring. */
    private MemberConnection.Head sight() throws IOException, InterruptedException {
        MemberConnection.Head head = member.head();
        capture.sighted(head.revision());
        return head;
    }

    /** Returns false if all are known. */
    private boolean askAboutLease() throws IOException {
        long lease = leases.unasked();
        if (lease != 0) leases.learned(lease, member.grantedSeconds(lease));
        return lease != 0;
    }
}
