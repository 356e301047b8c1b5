package io.binnacle.etcdbrctl.restore;

import io.binnacle.archive.Archive;
import io.binnacle.archive.format.Codec;
import io.binnacle.archive.format.ObjectName;
import io.binnacle.base.Check;
import io.binnacle.command.Command;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.objects.FolderStore;
import io.binnacle.restore.Database;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.store.Scratch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;

/** Presents a file of {@code etcdctl snapshot save} as a store with one full snapshot, which has the same format. */
final class PlainSnapshot {
    static final Flag FLAG = Flag.string("snapshot-file", "restore this file of etcdctl snapshot save, not a store");

    private PlainSnapshot() {}

    /** Like {@link ArchiveAction#of}. The store is a scratch folder with a link, so the file is only read. */
    static Command.Action around(ArchiveAction action) {
        return call -> {
            Path file = call.console().file(call.flags().string(FLAG.name())).toAbsolutePath();
            try (Scratch scratch = Scratch.in(ArchiveAction.tempDirectory(call));
                    Archive archive = new Archive(new FolderStore(scratch.path()), Archive.Settings.plain())) {
                Path link = scratch.path().resolve(name(file).path());
                Files.createDirectories(Check.present(link.getParent()));
                Files.createSymbolicLink(link, file);
                action.run(call, archive);
            } catch (IOException e) {
                if (Thread.interrupted()) throw new InterruptedException();
                throw CommandFailure.of(1, "cannot restore " + file + ": " + Log.describe(e));
            }
        };
    }

    private static ObjectName name(Path file) throws IOException {
        Instant saved = Files.getLastModifiedTime(file).toInstant();
        try (Database database = Database.open(file)) {
            return ObjectName.ofBase(database.facts().revision(), saved, Codec.NONE, false);
        }
    }
}
