package io.binnacle.console.source;

import io.binnacle.api.audit.AuditLines;
import io.binnacle.base.text.ReportText;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.AccessMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads audit logs, however they are packed, and notes each file that it leaves out. One thread uses it. */
public final class AuditFiles {
    private static final String NO_RECORD = "it holds no line of an audit log in UTF-8";

    /**
     * A file that gave no record, or not all of them.
     *
     * @param unreadable whether it could not be read to its end, and so may hold more
     */
    public record Skipped(String name, String reason, boolean unreadable) {
        public String sentence() {
            return ReportText.printable(
                    (unreadable ? "Could not read all of " : "Skipped ") + name + ": " + reason + ".");
        }
    }

    private final Predicate<String> lines;
    private final List<Skipped> skipped = new ArrayList<>();

    /** {@code lines} takes each line, and tells whether it has a record. */
    public AuditFiles(Predicate<String> lines) {
        this.lines = lines;
    }

    /**
     * Reads a file or a pipe, or the files in a directory.
     *
     * @throws IOException if the path itself is missing or may not be read
     */
    public void read(Path path) throws IOException {
        path.getFileSystem().provider().checkAccess(path, AccessMode.READ);
        if (!Files.isDirectory(path)) {
            note(extractor().walk(entry(path)));
            return;
        }
        try (Stream<Path> files = Files.list(path)) {
            files.sorted().forEach(this::readListed);
        } catch (UncheckedIOException failed) {
            throw failed.getCause();
        }
    }

    /** Reads a stream, and leaves it open. */
    public void read(String name, InputStream in) {
        note(extractor().walk(entry(Path.of(name)), in));
    }

    public List<Skipped> skipped() {
        return List.copyOf(skipped);
    }

    /** A pipe might never end. A link that leads nowhere fails as it is opened. */
    private void readListed(Path file) {
        if (Files.isDirectory(file)) {
            skipped.add(new Skipped(file.toString(), "it is a directory, which is read only if you name it", false));
        } else if (Files.exists(file) && !Files.isRegularFile(file)) {
            skipped.add(new Skipped(file.toString(), "it is no regular file, and is read only if you name it", false));
        } else {
            note(extractor().walk(entry(file)));
        }
    }

    private static TreeEntry entry(Path file) {
        return new TreeEntry(file, file.toString(), List.of(), 0, Instant.EPOCH);
    }

    private void note(List<Extractor.Failure> failures) {
        for (Extractor.Failure each : failures)
            skipped.add(new Skipped(each.entry().path(), each.reason(), true));
    }

    private Extractor extractor() {
        Path scratch = Path.of(System.getProperty("java.io.tmpdir"));
        return new Extractor(scratch, new ProgressMeter(""), _ -> true, new Extractor.Visitor() {
            @Override
            public void database(TreeEntry entry, Extractor.Content content) {
                skipped.add(new Skipped(entry.path(), NO_RECORD, false));
            }

            @Override
            public boolean other(TreeEntry entry, InputStream content) throws IOException {
                if (!AuditLines.read(content, lines)) skipped.add(new Skipped(entry.path(), NO_RECORD, false));
                return true;
            }

            @Override
            public boolean wantsEveryByte() {
                return true;
            }
        });
    }
}
