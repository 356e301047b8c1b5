package io.binnacle.etcd;

import io.binnacle.base.FileFault;
import io.binnacle.base.Volumes;
import io.binnacle.etcd.log.Markers;
import io.binnacle.member.start.DirectoryKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports what a data directory holds before startup, as etcd does. */
final class DirectoryLog {

    private static final Logger LOG = LoggerFactory.getLogger(DirectoryLog.class);

    private DirectoryLog() {}

    /**
     * Logs what the directory contains, as etcd does.
     *
     * @return 0, or the exit code if a member cannot start from this directory
     */
    static int identify(Path directory) {
        List<String> names;
        try (Stream<Path> entries = Files.list(directory)) {
            names = entries.map(entry -> entry.getFileName().toString())
                    .sorted()
                    .toList();
        } catch (NoSuchFileException absent) {
            names = List.of();
        } catch (IOException failed) {
            String operation = failed instanceof NotDirectoryException ? "readdirent " : "open ";
            return failed(directory, operation + directory + ": " + FileFault.reason(failed));
        }
        for (String name : names) {
            if (DirectoryKind.of(List.of(name)) != DirectoryKind.EMPTY || Volumes.isOwnEntry(name)) continue;
            LOG.atWarn()
                    .addKeyValue("filename", name)
                    .addKeyValue("data-dir", directory.toString())
                    .log("found invalid file under data directory");
        }
        DirectoryKind kind = DirectoryKind.of(names);
        if (kind == DirectoryKind.BOTH) {
            LOG.atError().addMarker(Markers.FATAL).log(kind.refusal());
            return 1;
        }
        String type = kind.name().toLowerCase(Locale.ROOT);
        LOG.atInfo()
                .addKeyValue("data-dir", directory.toString())
                .addKeyValue("dir-type", type)
                .log(
                        kind == DirectoryKind.EMPTY
                                ? "Initialize and start etcd server"
                                : "server has already been initialized");
        if (kind != DirectoryKind.PROXY) return 0;
        LOG.atError().addMarker(Markers.PANIC).addKeyValue("dir-type", type).log(kind.refusal());
        return 2;
    }

    private static int failed(Path directory, String why) {
        LOG.atError()
                .addMarker(Markers.FATAL)
                .addKeyValue("dir", directory.toString())
                .addKeyValue("error", why)
                .log("failed to list data directory");
        return 1;
    }
}
