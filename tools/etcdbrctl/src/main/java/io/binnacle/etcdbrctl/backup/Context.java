package io.binnacle.etcdbrctl.backup;

import io.binnacle.archive.Archive;
import io.binnacle.archive.journal.Item;
import io.binnacle.base.Check;
import io.binnacle.etcdbrctl.schedule.Scheduler;
import io.binnacle.etcdbrctl.source.BackupSource;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.store.Scratch;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

/**
 * What all parts of a running backup share.
 *
 * @param home the archive, at the branch in which the cluster was last found
 * @param admitted whether the store has been up to date with the cluster in this run. Until then the cluster may be a
 *     stranger, and an empty store is no fault
 */
record Context(
        BackupSettings settings,
        BackupSource source,
        AtomicReference<Archive> home,
        InstantSource clock,
        Scheduler scheduler,
        Workspace workspace,
        BackupListener listener,
        AtomicBoolean admitted) {
    /** The writer's scratch directory. It is made again if it vanishes, as old ones in {@code /tmp} do. Thread-safe. */
    static final class Workspace implements Closeable {
        private final Path parent;
        private Scratch scratch;

        Workspace(Path parent) throws IOException {
            this.parent = parent;
            this.scratch = Scratch.in(parent);
        }

        synchronized Path path() throws IOException {
            if (!Files.isDirectory(scratch.path())) {
                scratch.close();
                scratch = Scratch.in(parent);
            }
            return scratch.path();
        }

        @Override
        public synchronized void close() throws IOException {
            scratch.close();
        }
    }

    /** The wall clock, which dates what is stored and may step either way. */
    Instant now() {
        return clock.instant();
    }

    long nanoTime() {
        return scheduler.nanoTime();
    }

    Path scratch() throws IOException {
        return workspace.path();
    }

    Scheduler.Task start(String name, Scheduler.Work work) {
        return scheduler.start(name, (reason, cause) -> report(new BackupEvent.Crashed(reason, cause)), work);
    }

    Context forRun(BackupListener other) {
        return new Context(settings, source, home, clock, scheduler, workspace, other, new AtomicBoolean());
    }

    Archive archive() {
        return Check.present(home.get());
    }

    void settleIn(long branch) {
        home.set(archive().at(branch));
    }

    void report(BackupEvent event) {
        if (event instanceof BackupEvent.Fresh) admitted.set(true);
        listener.on(event);
    }

    void progress(String text) {
        report(new BackupEvent.Progress(text));
    }

    /** Reports the failure of an attempt that began at this {@link #nanoTime}, unless stopping caused it. */
    void failed(BackupEvent.Duty duty, IOException cause, long beganNanos) throws InterruptedException {
        if (Thread.interrupted()) throw new InterruptedException();
        report(new BackupEvent.Failed(duty, Log.describe(cause), nanoTime() - beganNanos));
    }

    /** Reports an object whose making began at this {@link #nanoTime}. */
    void saved(Item item, long beganNanos) {
        report(new BackupEvent.Saved(item, nanoTime() - beganNanos));
    }
}
