package io.binnacle.etcd.log;

import io.binnacle.base.Threads;
import io.binnacle.io.FileModes;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A log file that is rotated to a timestamped name, {@code base-2006-01-02T15-04-05.000.ext}, before it exceeds its
 * size limit. Names, file modes and retention rules match etcd. Old files are compressed and removed by at most one
 * background thread.
 */
final class RotatingFile implements LineOutput {

    private static final Logger LOG = LoggerFactory.getLogger(RotatingFile.class);

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH-mm-ss.SSS");
    private static final String PACKED = ".gz";

    private final Path file;
    private final Path folder;
    private final String prefix;
    private final String extension;
    private final LogRotation rotation;
    private final LineFile lines;
    private @Nullable Thread tidier;

    private RotatingFile(Path file, Path folder, LogRotation rotation, LineFile lines) {
        this.file = file;
        this.folder = folder;
        String name = file.getFileName().toString();
        int dot = name.lastIndexOf('.');
        this.extension = dot < 0 ? "" : name.substring(dot);
        this.prefix = name.substring(0, name.length() - extension.length()) + "-";
        this.rotation = rotation;
        this.lines = lines;
    }

    /** Opens the file for appending, creating its directory if needed. */
    static RotatingFile open(Path file, LogRotation rotation) throws IOException {
        Path absolute = file.toAbsolutePath();
        Path folder = absolute.getParent();
        if (folder == null) throw new FileSystemException(file.toString(), null, "is a directory");
        return new RotatingFile(absolute, folder, rotation, LineFile.open(() -> openNewOrOld(folder, absolute)));
    }

    private static FileChannel openNewOrOld(Path folder, Path file) throws IOException {
        Files.createDirectories(folder);
        return FileChannel.open(
                file,
                Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.APPEND),
                FileModes.privateFile(file));
    }

    @Override
    public void write(byte[] line) throws IOException {
        if (isFullFor(line.length)) setAside();
        lines.write(line);
    }

    /** Whether a line of this length would begin a new file. */
    boolean isFullFor(int lineBytes) throws IOException {
        long bytes = lines.bytes();
        return bytes > 0 && bytes + lineBytes > rotation.bytesMax();
    }

    /** Switches to the file that is at the path now, or makes one. */
    void reopen() throws IOException {
        lines.reopen();
    }

    @Override
    public void close() throws IOException {
        lines.close();
    }

    private void setAside() {
        LocalDateTime now = LocalDateTime.now(rotation.localTime() ? ZoneId.systemDefault() : ZoneOffset.UTC);
        try {
            if (Files.exists(file)) Files.move(file, folder.resolve(prefix + TIME.format(now) + extension));
            lines.reopen();
        } catch (IOException failed) {
            return; // better to exceed the limit than lose lines; the next line retries
        }
        boolean nothingToDo = rotation.backupsMax() == 0 && rotation.daysMax() == 0 && !rotation.compress();
        if (nothingToDo || (tidier != null && tidier.isAlive())) return;
        tidier = Threads.platform("log-rotation", LOG::error).daemon().start(this::tidyOrFail);
    }

    /** Waits for the last rotation's removal and compression of old files to finish. */
    void awaitTidied() throws InterruptedException {
        Thread running = tidier;
        if (running != null) running.join();
    }

    /** A failure leaves the old files in place for the next rotation to retry. */
    private void tidyOrFail() {
        try {
            tidy();
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot remove or compress old log files", failed);
        }
    }

    private void tidy() throws IOException {
        List<Backup> backups = backups();
        LocalDateTime oldest = LocalDateTime.now(rotation.localTime() ? ZoneId.systemDefault() : ZoneOffset.UTC)
                .minus(Duration.ofDays(rotation.daysMax()));
        for (int i = 0; i < backups.size(); i++) {
            Backup backup = backups.get(i);
            boolean tooMany = rotation.backupsMax() > 0 && i >= rotation.backupsMax();
            boolean tooOld = rotation.daysMax() > 0 && backup.time().isBefore(oldest);
            if (tooMany || tooOld) {
                Files.deleteIfExists(backup.path());
            } else if (rotation.compress() && !backup.path().toString().endsWith(PACKED)) {
                compress(backup.path());
            }
        }
    }

    private record Backup(Path path, LocalDateTime time) {}

    /** The rotated files, newest first. Files that do not match the naming pattern are ignored. */
    private List<Backup> backups() throws IOException {
        List<Backup> backups = new ArrayList<>();
        try (DirectoryStream<Path> all = Files.newDirectoryStream(folder)) {
            for (Path path : all) {
                String name = path.getFileName().toString();
                String ending = name.endsWith(extension + PACKED) ? extension + PACKED : extension;
                if (!name.startsWith(prefix)
                        || !name.endsWith(ending)
                        || name.length() < prefix.length() + ending.length()) {
                    continue;
                }
                LocalDateTime time = time(name.substring(prefix.length(), name.length() - ending.length()));
                if (time != null) backups.add(new Backup(path, time));
            }
        }
        backups.sort(Comparator.comparing(Backup::time).reversed());
        return backups;
    }

    private static @Nullable LocalDateTime time(String text) {
        try {
            return LocalDateTime.parse(text, TIME);
        } catch (DateTimeException failed) {
            return null;
        }
    }

    private static void compress(Path plain) throws IOException {
        Path packed = plain.resolveSibling(plain.getFileName() + PACKED);
        try (InputStream in = Files.newInputStream(plain);
                OutputStream out = new GZIPOutputStream(Files.newOutputStream(packed))) {
            in.transferTo(out);
        }
        Files.delete(plain);
    }
}
