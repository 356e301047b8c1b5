package io.binnacle.etcdbrctl.backup;

import io.binnacle.archive.Archive;
import io.binnacle.archive.journal.Item;
import io.binnacle.etcdbrctl.schedule.Scheduler;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A running backup, which retries whatever fails until it is closed. One thread closes it; any may make requests. */
public final class Backup implements AutoCloseable {
    /** Each step of a request has a timeout of its own, and its failure ends the wait. */
    private static final Duration REQUEST_MAX = Duration.ofDays(1);

    /** For the last changes to arrive, for a base with changed users, and for storing the changes. */
    private static final Duration STOP_STEP_MAX = Duration.ofSeconds(9);

    private final Context context;
    private final Wakeups wakeups;
    private final SessionRunner sessions;
    private final Audit audit;
    private final Bases bases;
    private final Routine taking;
    private final Routine verifying;
    private final Routine auditing;
    private final List<Routine> upkeep;
    private final Scheduler.@Nullable Task following;
    private final List<Scheduler.Task> tasks = new ArrayList<>();

    /** A single run has failed, and another try while closing would only repeat the error. */
    private boolean abandoned;

    /** Starts the deltas. */
    Backup(Context shared, @Nullable Archive secondary, BackupListener listener) {
        context = shared.forRun(event -> {
            listener.on(event);
            if (event instanceof BackupEvent.Crashed) refuseRequests(event.message());
        });
        wakeups = Wakeups.create(context.scheduler());
        sessions = new SessionRunner(context, wakeups);
        audit = new Audit(context, wakeups);
        bases = new Bases(context, wakeups, sessions, audit);
        taking = new Routine(context, BackupEvent.Duty.BASE, wakeups.bases(), bases);
        verifying = new Routine(
                context, BackupEvent.Duty.VERIFY, wakeups.verifier(), new Verifier(context, wakeups, audit));
        auditing = new Routine(context, BackupEvent.Duty.AUDIT, new Wakeups.Wakeup(context.scheduler()), audit);
        upkeep = new Upkeep(context, secondary).routines();
        following = context.settings().takesDeltas() ? context.start("session", sessions::run) : null;
    }

    void startRoutines() {
        for (Routine routine : List.of(taking, verifying, auditing)) tasks.add(routine.start());
        for (Routine routine : upkeep) tasks.add(routine.start());
    }

    /** See {@link Backups#once}. The routines run on this thread. */
    boolean runOnce(boolean full) throws InterruptedException {
        try {
            delta();
        } catch (IOException reported) {
            abandoned = true;
            return false;
        }
        Routine first = full ? new Routine(context, taking.duty(), taking.wakeup(), bases::takeNow) : taking;
        boolean succeeded = first.attempt() != null;
        if (!context.admitted().get()) return false;
        succeeded &= verifying.attempt() != null;
        if (audit.badBase() != null) succeeded &= taking.attempt() != null && verifying.attempt() != null;
        for (Routine routine : upkeep) succeeded &= routine.attempt() != null;
        return auditing.attempt() != null && succeeded;
    }

    /**
     * Stores the waiting changes and then a base. A final one is not repeated while nothing changes.
     *
     * @param reason for the log
     */
    public Item full(boolean isFinal, String reason) throws IOException, InterruptedException {
        delta();
        return bases.request(isFinal, reason, REQUEST_MAX);
    }

    /**
     * Returns once all that the cluster has acknowledged is stored: with the last delta, or null if none was needed.
     */
    public @Nullable Item delta() throws IOException, InterruptedException {
        return following == null ? null : wakeups.flushes().await(REQUEST_MAX);
    }

    /** Stores the last changes and stops, even if the thread has been interrupted. */
    @Override
    public void close() {
        boolean interrupted = Thread.interrupted();
        try (Scheduler.Task deltas = following) {
            if (sessions.attached() && !abandoned) flushLast();
            tasks.forEach(Scheduler.Task::interrupt);
            if (sessions.stop() && deltas != null && !abandoned) deltas.join(STOP_STEP_MAX.toNanos());
        } catch (InterruptedException again) {
            interrupted = true;
        }
        refuseRequests("the backup has stopped");
        tasks.forEach(Scheduler.Task::close);
        if (interrupted) Thread.currentThread().interrupt();
    }

    private void refuseRequests(String why) {
        wakeups.flushes().refuse(Long.MAX_VALUE, why);
        bases.refuseAll(why);
    }

    private void flushLast() throws InterruptedException {
        long began = context.nanoTime();
        try {
            wakeups.flushes().await(STOP_STEP_MAX);
            if (!tasks.isEmpty() && bases.oweUsers()) bases.request(false, "users or roles changed", STOP_STEP_MAX);
        } catch (IOException e) {
            context.failed(BackupEvent.Duty.DELTA, new IOException("while stopping: " + e.getMessage(), e), began);
        }
    }
}
