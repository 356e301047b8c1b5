package io.binnacle.etcdbrctl.backup;

import io.binnacle.archive.Archive;
import io.binnacle.base.Check;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A running backup, which retries whatever fails until it is closed. One thread closes it; any may make requests. */
public final class Backup implements AutoCloseable {
    /** Each step of a request has a timeout of its own, and its failure ends the wait. */
    private static final Duration REQUEST_MAX = Duration.ofDays(1);
    /** For the last changes to arrive, and again for storing them. */
    private static final Duration STOP_STEP_MAX = Duration.ofSeconds(9);

    private final Context context;
    private final Signals signals = Signals.create();
    private final Follower follower;
    private final @Nullable Task following;
    private final Bases bases;
    private final Routine taking;
    private final Routine verifying;
    private final List<Routine> upkeep;
    private final List<Task> tasks = new ArrayList<>();

    /** Starts the deltas. */
    Backup(Context given, @Nullable Archive secondary) {
        context = new Context(given.cluster(), given.archive(), given.settings(), given.scratch(), event -> {
            given.report(event);
            if (event instanceof BackupEvent.Crashed) refuseRequests(event.message());
        });
        follower = new Follower(context, signals);
        bases = new Bases(context, signals, follower);
        taking = new Routine(context, BackupEvent.Duty.BASE, signals.bases(), bases);
        verifying = new Routine(
                context, BackupEvent.Duty.VERIFY, signals.verifier(), new Verifier(context, signals, bases));
        upkeep = new Upkeep(context, secondary).routines();
        following = context.settings().takesDeltas() ? new Task("session", context, follower::run) : null;
    }

    void startRoutines() {
        tasks.add(taking.start());
        tasks.add(verifying.start());
        for (Routine routine : upkeep) tasks.add(routine.start());
    }

    /** Runs each routine once on this thread, and returns whether all succeeded. */
    boolean runRoutines() throws InterruptedException {
        boolean succeeded = taking.attempt() != null;
        succeeded &= verifying.attempt() != null;
        if (bases.distrustsAny()) succeeded &= taking.attempt() != null && verifying.attempt() != null;
        for (Routine routine : upkeep) succeeded &= routine.attempt() != null;
        return succeeded;
    }

    /** Stores the waiting changes and then a base. A final one is not repeated while nothing changes. */
    public Stored full(boolean isFinal) throws IOException, InterruptedException {
        delta();
        return Check.present(bases.requests(isFinal).await(REQUEST_MAX));
    }

    /**
     * Returns once all that the cluster has acknowledged is stored: with the last delta, or null if none was needed.
     */
    public @Nullable Stored delta() throws IOException, InterruptedException {
        return following == null ? null : signals.flushes().await(REQUEST_MAX);
    }

    /** Stores the last changes and stops, even if the thread has been interrupted. */
    @Override
    public void close() {
        boolean interrupted = Thread.interrupted();
        tasks.forEach(Task::interrupt);
        try (Task deltas = following) {
            if (follower.attached()) flushLast();
            if (follower.stop() && deltas != null) deltas.await(STOP_STEP_MAX);
        } catch (InterruptedException again) {
            interrupted = true;
        }
        refuseRequests("the backup has stopped");
        tasks.forEach(Task::close);
        if (interrupted) Thread.currentThread().interrupt();
    }

    private void refuseRequests(String why) {
        for (Requests requests : List.of(signals.flushes(), bases.requests(false), bases.requests(true))) {
            requests.refuse(Long.MAX_VALUE, why);
        }
    }

    private void flushLast() throws InterruptedException {
        long began = System.nanoTime();
        try {
            signals.flushes().await(STOP_STEP_MAX);
        } catch (IOException e) {
            context.failed(BackupEvent.Duty.DELTA, new IOException("while stopping: " + e.getMessage(), e), began);
        }
    }
}
