package io.binnacle.console.source;

import io.binnacle.restore.Database;
import io.binnacle.restore.MalformedDatabase;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.store.Scratch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An open snapshot. A packed one is unpacked into a directory that ends with the store. */
record SnapshotFile(TreeEntry entry, Path plain, FileStore store) {
    /** Opens a snapshot that was found in a file before. */
    static SnapshotFile open(TreeEntry entry, Path scratch, ProgressMeter progress) throws IOException {
        Scratch directory = Scratch.in(scratch);
        try {
            List<Path> plain = new ArrayList<>();
            List<Extractor.Failure> failures = new Extractor(
                            scratch,
                            progress,
                            one -> one.leadsTo(entry),
                            (_, content) -> plain.add(content.plain(directory.path())))
                    .walk(new TreeEntry(entry.file(), entry.file().toString(), List.of(), 0, entry.modified()));
            if (!plain.isEmpty()) return of(entry, plain.getFirst(), directory);
            throw Problem.missing(entry.file() + ": "
                    + (failures.isEmpty()
                            ? "it has changed: try again"
                            : failures.getFirst().reason()));
        } catch (IOException | RuntimeException failure) {
            directory.close();
            throw failure;
        }
    }

    /** Opens the snapshot of a tree that is one file, even with a wrong checksum. Null unless it has just one. */
    static @Nullable SnapshotFile openOnly(FileTree tree, Path scratch) throws IOException {
        List<TreeEntry> files = tree.list();
        if (files.size() != 1 || !files.getFirst().file().equals(tree.root())) return null;
        Scratch directory = Scratch.in(scratch);
        try {
            List<TreeEntry> found = new ArrayList<>();
            List<Path> plain = new ArrayList<>();
            Extractor extractor = new Extractor(scratch, new ProgressMeter(""), tree::includes, (entry, content) -> {
                if (!tree.contains(entry)) return;
                found.add(entry);
                if (found.size() == 1) plain.add(content.plain(directory.path()));
            });
            if (extractor.walk(files.getFirst()).isEmpty() && found.size() == 1)
                return of(found.getFirst(), plain.getFirst(), directory);
        } catch (IOException | RuntimeException failure) {
            directory.close();
            throw failure;
        }
        directory.close();
        return null;
    }

    private static SnapshotFile of(TreeEntry entry, Path plain, Scratch directory) throws Problem {
        try {
            Database database = Database.open(plain);
            return new SnapshotFile(entry, plain, new FileStore(database, database::leaseTtl, directory));
        } catch (IOException unreadable) {
            throw new Problem(Problem.Kind.UNAVAILABLE, Log.printable(entry.path()) + ": " + reason(unreadable, plain));
        }
    }

    /** Why a database cannot be read. Its path is left out, since it may be a temporary one. */
    static String reason(IOException failure, Path plain) {
        String reason =
                Log.describe(failure).replace("database " + plain + ": ", "").replace(" " + plain, "");
        return failure instanceof MalformedDatabase
                ? "it is damaged (" + reason + "): use another copy"
                : reason + ": if a member is using it, give --endpoints instead";
    }
}
