package io.binnacle.prove.backup;

import io.binnacle.archive.Archive;
import io.binnacle.archive.format.Codec;
import io.binnacle.archive.format.Keyring;
import io.binnacle.archive.journal.Item;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Console;
import io.binnacle.command.Invocation;
import io.binnacle.command.Output;
import io.binnacle.command.Program;
import io.binnacle.etcdbrctl.backup.Backup;
import io.binnacle.etcdbrctl.backup.BackupEvent;
import io.binnacle.etcdbrctl.backup.Backups;
import io.binnacle.etcdbrctl.schedule.SystemScheduler;
import io.binnacle.etcdbrctl.snapshot.BackupFlags;
import io.binnacle.etcdbrctl.snapshot.SnapshotCommand;
import io.binnacle.etcdbrctl.source.GrpcSource;
import io.binnacle.objects.FaultyStore;
import io.binnacle.objects.FolderStore;
import io.binnacle.prove.process.Waiting;
import io.binnacle.toolkit.cluster.ClusterFlags;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;

/** A backup that runs in this JVM, on a folder that fails on demand. */
final class EmbeddedWriter implements Closeable {
    static final Duration PATIENCE = Duration.ofMinutes(2);

    private final Queue<BackupEvent> events = new ConcurrentLinkedQueue<>();
    private final FaultyStore store;
    private final Backups backups;
    private final Backup backup;

    EmbeddedWriter(BackupFolder folder, String endpoints, String... flags) throws CommandFailure, IOException {
        store = new FaultyStore(new FolderStore(folder.store()));
        Output nowhere = new Output(OutputStream.nullOutputStream());
        Console console =
                new Console(Map.of(), folder.directory(), InputStream.nullInputStream(), nowhere, nowhere, false);
        Invocation call = Program.parse(SnapshotCommand.command(), folder.writerFlags(endpoints, flags), console);
        InstantSource clock = InstantSource.system();
        backups = new Backups(
                BackupFlags.read(call),
                new GrpcSource(ClusterFlags.read(call)),
                new Archive(store, new Archive.Settings(Codec.GZIP, () -> Keyring.NONE, endpoints, clock)),
                null,
                clock,
                new SystemScheduler());
        backup = backups.start(event -> {
            events.add(event);
            if (event instanceof BackupEvent.Saved saved) {
                folder.acknowledged().add(saved.object().path());
            }
        });
    }

    Item full(boolean isFinal) throws IOException, InterruptedException {
        return backup.full(isFinal, "it was requested");
    }

    FaultyStore store() {
        return store;
    }

    Backup backup() {
        return backup;
    }

    <E extends BackupEvent> List<E> events(Class<E> kind) {
        return events.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    /** Waits until there has been such an event. */
    <E extends BackupEvent> void await(Class<E> kind, Predicate<E> wanted) {
        try {
            Waiting.until(
                    kind.getSimpleName(), PATIENCE, () -> events(kind).stream().anyMatch(wanted));
        } catch (IllegalStateException e) {
            throw new IllegalStateException(
                    "the last failures: "
                            + events(BackupEvent.Failed.class).reversed().stream()
                                    .limit(5)
                                    .toList(),
                    e);
        }
    }

    /** Asks for the current changes to be stored until they are. */
    void settle() throws IOException, InterruptedException {
        for (long deadline = System.nanoTime() + PATIENCE.toNanos(); ; ) {
            try {
                backup.delta();
                return;
            } catch (IOException e) {
                requireAlive();
                if (System.nanoTime() - deadline > 0) throw e;
                Waiting.pause(Duration.ofMillis(50));
            }
        }
    }

    private void requireAlive() {
        List<BackupEvent.Crashed> crashes = events(BackupEvent.Crashed.class);
        if (!crashes.isEmpty()) {
            throw new IllegalStateException(
                    crashes.getFirst().reason(), crashes.getFirst().cause());
        }
    }

    @Override
    public void close() throws IOException {
        try (backups) {
            backup.close();
        }
        requireAlive();
    }
}
