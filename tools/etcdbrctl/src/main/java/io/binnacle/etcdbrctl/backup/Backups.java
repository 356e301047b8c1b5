package io.binnacle.etcdbrctl.backup;

import io.binnacle.archive.Archive;
import io.binnacle.etcdbrctl.schedule.Scheduler;
import io.binnacle.etcdbrctl.source.BackupSource;
import io.binnacle.etcdbrctl.source.MemberConnection;
import java.io.Closeable;
import java.io.IOException;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The settings, cluster and open stores from which backups start. Thread-safe. */
public final class Backups implements Closeable {
    private final Context context;
    private final @Nullable Archive secondary;

    /**
     * Takes over the archives and makes the scratch directory. Starts no thread.
     *
     * @param secondary receives a copy
     * @param clock the one that the archives have
     */
    public Backups(
            BackupSettings settings,
            BackupSource source,
            Archive archive,
            @Nullable Archive secondary,
            InstantSource clock,
            Scheduler scheduler)
            throws IOException {
        this.context = new Context(
                settings,
                source,
                archive,
                clock,
                scheduler,
                new Context.Workspace(settings.tempDirectory()),
                _ -> {},
                new AtomicBoolean(),
                new AtomicLong(),
                false);
        this.secondary = secondary;
    }

    /** The primary store. */
    public Archive archive() {
        return context.archive();
    }

    public BackupSettings settings() {
        return context.settings();
    }

    /** Throws unless a member serves linearizable reads. */
    public void requireCluster() throws IOException, InterruptedException {
        try (MemberConnection member = new MemberPicker(context.source()).open()) {
            member.head();
        }
    }

    /** Starts a backup, which goes on from what the store holds. */
    public Backup start(BackupListener listener) {
        Backup backup = new Backup(context, secondary, false, listener);
        backup.startRoutines();
        return backup;
    }

    /**
     * Catches up with the cluster, takes a base if one is due, verifies, copies and prunes.
     *
     * @param full whether to take a base even if none is due
     * @return whether every step succeeded and the newest state can be restored; the listener was told of any failure
     */
    public boolean once(BackupListener listener, boolean full) throws InterruptedException {
        try (Backup backup = new Backup(context, secondary, true, listener)) {
            return backup.runOnce(full);
        }
    }

    /** Closes the stores and deletes the temporary files. */
    @Override
    public void close() throws IOException {
        try (var _ = context.archive();
                secondary) {
            context.workspace().close();
        }
    }
}
