package io.binnacle.etcdbrctl.backup;

import io.binnacle.archive.Archive;
import io.binnacle.etcdbrctl.schedule.Scheduler;
import io.binnacle.etcdbrctl.source.BackupSource;
import io.binnacle.etcdbrctl.source.MemberConnection;
import java.io.Closeable;
import java.io.IOException;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The settings, cluster and open stores from which backups start. Thread-safe. */
public final class Backups implements Closeable {
    private final Context context;
    private final Archive archive;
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
                new AtomicReference<>(archive.at(0)),
                clock,
                scheduler,
                new Context.Workspace(settings.tempDirectory()),
                _ -> {},
                new AtomicBoolean());
        this.archive = archive;
        this.secondary = secondary;
    }

    /** The primary store. */
    public Archive archive() {
        return archive;
    }

    /** The same, at the branch in which the cluster is backed up. */
    public Archive ownBranch() {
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
        Backup backup = new Backup(context, secondary, listener);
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
        try (Backup backup = new Backup(context, secondary, listener)) {
            return backup.runOnce(full);
        }
    }

    /** Closes the stores and deletes the temporary files. */
    @Override
    public void close() throws IOException {
        try (archive;
                secondary) {
            context.workspace().close();
        }
    }
}
