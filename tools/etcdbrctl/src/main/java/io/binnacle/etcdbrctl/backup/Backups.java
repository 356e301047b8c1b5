package io.binnacle.etcdbrctl.backup;

import io.binnacle.archive.Archive;
import io.binnacle.base.command.CommandFailure;
import io.binnacle.base.command.Invocation;
import io.binnacle.etcdbrctl.cli.Log;
import io.binnacle.etcdbrctl.cli.Options;
import io.binnacle.etcdbrctl.cluster.Cluster;
import io.binnacle.etcdbrctl.cluster.ClusterFlags;
import io.binnacle.etcdbrctl.inspect.ArchiveFlags;
import io.binnacle.etcdbrctl.store.Scratch;
import io.binnacle.etcdbrctl.store.StoreFlags;
import java.io.Closeable;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The checked settings and open stores from which backups start. Thread-safe. */
public final class Backups implements Closeable {
    private final Cluster cluster;
    private final BackupSettings settings;
    private final Archive archive;
    private final @Nullable Archive secondary;
    private final Scratch scratch;

    /** Opens the primary store. */
    @FunctionalInterface
    public interface Opener {
        /** Called once, after the other flags were checked. */
        Archive open(Invocation call) throws CommandFailure;
    }

    private Backups(Invocation call, Opener primary) throws CommandFailure {
        cluster = ClusterFlags.read(call);
        settings = BackupFlags.read(call);
        archive = primary.open(call);
        boolean syncs = call.flags().bool(BackupFlags.SYNC);
        secondary = syncs ? ArchiveFlags.openSecondary(call) : null;
        if (syncs && secondary == null) {
            throw Options.invalid(
                    "--" + BackupFlags.SYNC + " needs --secondary-storage-provider or --secondary-store-folder");
        }
        try {
            scratch = Scratch.in(
                    StoreFlags.PRIMARY.read(call.flags(), call.console()).tempDirectory());
        } catch (IOException e) {
            throw CommandFailure.of(1, "--snapstore-temp-directory must be writable: " + Log.describe(e));
        }
    }

    /** Reads the {@link BackupFlags}. Starts no thread. */
    public static Backups open(Invocation call) throws CommandFailure {
        return open(call, ArchiveFlags::open);
    }

    /** Like {@link #open(Invocation)}, with a store that the flags cannot describe. */
    public static Backups open(Invocation call, Opener primary) throws CommandFailure {
        return new Backups(call, primary);
    }

    /** The cluster to back up. */
    public Cluster cluster() {
        return cluster;
    }

    /** The primary store. */
    public Archive archive() {
        return archive;
    }

    /** Whether changes are stored between bases. */
    public boolean takesDeltas() {
        return settings.takesDeltas();
    }

    /** Throws unless a member serves linearizable reads. */
    public void requireCluster() throws IOException, InterruptedException {
        try (Member member = new Members(cluster).open()) {
            member.head();
        }
    }

    /** Starts a backup, which goes on from what the store holds. */
    public Backup start(BackupListener listener) {
        Backup backup = create(listener);
        backup.startRoutines();
        return backup;
    }

    /**
     * Catches up with the cluster, takes a base if one is due, verifies, copies and prunes.
     *
     * @return false if a step after catching up failed, which the listener has been told
     */
    public boolean once(BackupListener listener) throws IOException, InterruptedException {
        try (Backup backup = create(listener)) {
            backup.delta();
            return backup.runRoutines();
        }
    }

    private Backup create(BackupListener listener) {
        return new Backup(new Context(cluster, archive, settings, scratch.path(), listener), secondary);
    }

    /** Closes the stores and deletes the temporary files. */
    @Override
    public void close() throws IOException {
        try (archive;
                secondary) {
            scratch.close();
        }
    }
}
