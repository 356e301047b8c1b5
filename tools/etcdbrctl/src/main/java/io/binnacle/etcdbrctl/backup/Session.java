package io.binnacle.etcdbrctl.backup;

import io.binnacle.archive.journal.LiveHash;
import io.binnacle.etcdbrctl.schedule.Scheduler;
import io.binnacle.etcdbrctl.source.Changes;
import io.binnacle.etcdbrctl.source.MemberConnection;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Follows one member on one timeline, until the member fails or another writer gets ahead. The thread that runs it ends
 * each period with a {@link Mark}, and starts one thread for the watch and one for the store.
 */
final class Session {
    /** How long a period's delta may wait for the times of leases. The rest are asked for between periods. */
    private static final long ASKING_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(200);

    private static final long REQUESTED_ASKING_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);

    private final Context context;
    private final Signals signals;
    private final MemberConnection member;
    private final long storedRevision;
    private final Spool spool;
    private final LeaseLedger leases;
    private final Capture capture;
    private final Uploader uploader;
    /** Completed by whoever ends the session first, with a failure or without. */
    private final CompletableFuture<Optional<IOException>> outcome = new CompletableFuture<>();

    private long authState = -1;
    private long markedTicket;

    Session(Context context, Signals signals, MemberConnection member, Uploader uploader, long storedRevision) {
        this.context = context;
        this.signals = signals;
        this.member = member;
        this.uploader = uploader;
        this.storedRevision = storedRevision;
        this.spool = new Spool(context.scheduler(), context.settings().spoolBytesMax());
        this.leases = new LeaseLedger(signals.session()::ring);
        this.capture = new Capture(context, spool, leases, storedRevision);
    }

    /**
     * Stores the base, if there is one, and the changes after it. What has arrived is stored even if the member fails.
     */
    void run(@Nullable Base base) throws IOException, InterruptedException {
        signals.hash().set(null); // it may be of another timeline
        try (spool;
                Scheduler.Task storing = context.start("upload", () -> store(base))) {
            // Older servers lose the deletions at the compact revision. Starting one revision early makes them refuse
            // such a watch.
            try (Changes changes = member.watch(storedRevision);
                    var _ = context.start("capture", () -> read(changes))) {
                context.report(new BackupEvent.Following(member.url(), storedRevision));
                pace();
            } catch (IOException e) {
                end(e);
            }
            spool.end();
            storing.join(Long.MAX_VALUE);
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
        member.close();
        signals.session().ring();
    }

    private void read(Changes changes) throws InterruptedException {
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
                    base.askHash();
                    if (!uploader.begin(base)) return;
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
                long ticket = signals.flushes().open();
                if ((owed || ticket > markedTicket) && !capture.behind() && !spool.backlogged()) {
                    mark(ticket);
                    owed = false;
                } else if (!askAboutLease()) {
                    signals.session().await(dueNanos - context.nanoTime());
                }
            }
        }
    }

    private void mark(long ticket) throws IOException, InterruptedException {
        // This call goes through the log, so the member's local answers below are up to date.
        long auth = member.authState();
        if (auth != authState) signals.bases().ring();
        authState = auth;
        long[] listed = member.leases();
        Set<Long> ended = leases.listed(listed);
        long until = context.nanoTime() + (ticket == 0 ? ASKING_NANOS_MAX : REQUESTED_ASKING_NANOS_MAX);
        for (boolean more = true; more && until - context.nanoTime() > 0; ) more = askAboutLease();
        long compactRevision = member.compactRevision();
        LiveHash hash = signals.hash().getAndSet(null);
        Instant asOf = context.now();
        int voters = member.voters().size();
        MemberConnection.Head head = sight();
        LeaseLedger.News news = leases.news(listed, ended);
        capture.mark(new Mark(head.revision(), asOf, news, compactRevision, head.clusterId(), voters, hash, ticket));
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
