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
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HexFormat;

/** Presents a file of {@code etcdctl snapshot save} as a store with one full snapshot, which has the same format. */
final class PlainSnapshot {
    static final Flag FLAG = Flag.string("snapshot-file", "restore this file of etcdctl snapshot save, not a store");

    private static final int PART_BYTES = 64 << 10;

    private PlainSnapshot() {}

    /** Like {@link ArchiveAction#of}. The store is a scratch folder with a link or an unpacked copy. */
    static Command.Action around(ArchiveAction action) {
        return call -> {
            Path file = call.console().file(call.flags().string(FLAG.name())).toAbsolutePath();
            try (Scratch scratch = Scratch.in(ArchiveAction.tempDirectory(call));
                    Archive archive = new Archive(new FolderStore(scratch.path()), Archive.Settings.plain())) {
                Path plain = unpacked(file, scratch.path());
                Path object = scratch.path()
                        .resolve(name(plain, Files.getLastModifiedTime(file).toInstant())
                                .path());
                Files.createDirectories(Check.present(object.getParent()));
                if (plain.equals(file)) {
                    Files.createSymbolicLink(object, file);
                } else {
                    Files.move(plain, object);
                }
                action.run(call, archive);
            } catch (IOException e) {
                if (Thread.interrupted()) throw new InterruptedException();
                throw CommandFailure.of(1, "cannot restore " + file + ": " + Log.describe(e));
            }
        };
    }

    /** The file itself if it is not packed. A copy takes at most half of the free space, which a member may share. */
    private static Path unpacked(Path file, Path directory) throws IOException {
        Codec codec = codec(file);
        if (codec == Codec.NONE) return file;
        Path plain = directory.resolve("unpacked");
        long room = Files.getFileStore(directory).getUsableSpace() / 2;
        try (InputStream packed = Files.newInputStream(file);
                InputStream in = codec.expand(packed);
                OutputStream out = Files.newOutputStream(plain)) {
            byte[] part = new byte[PART_BYTES];
            for (int count; (count = in.readNBytes(part, 0, part.length)) > 0; out.write(part, 0, count)) {
                room -= count;
                if (room < 0) throw new IOException("there is no room: give another --snapstore-temp-directory");
            }
        } catch (IOException failure) {
            throw new IOException("it cannot be unpacked: " + Log.describe(failure), failure);
        }
        return plain;
    }

    private static Codec codec(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            String head = HexFormat.of().formatHex(in.readNBytes(4));
            return head.startsWith("1f8b") ? Codec.GZIP : head.equals("28b52ffd") ? Codec.ZSTD : Codec.NONE;
        }
    }

    private static ObjectName name(Path file, Instant saved) throws IOException {
        try (Database database = Database.open(file)) {
            return ObjectName.ofBase(database.facts().revision(), saved, Codec.NONE, false);
        } catch (IOException unreadable) {
            throw new IOException(
                    Log.describe(unreadable) + ". If it is an archive, is encrypted, or is packed with another program"
                            + " than gzip or zstd, unpack the snapshot first",
                    unreadable);
        }
    }
}
