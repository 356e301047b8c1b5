package io.binnacle.etcd;

import io.binnacle.base.FileFault;
import io.binnacle.base.Volumes;
import io.binnacle.etcd.log.Markers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Classifies a data directory before startup by the names of its entries, as etcd does. */
final class DirectoryKind {

    private static final Logger LOG = LoggerFactory.getLogger(DirectoryKind.class);
    private static final String MEMBER = "member";
    private static final String PROXY = "proxy";

    private DirectoryKind() {}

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
        } catch (NoSuchFileException _) {
            names = List.of();
        } catch (IOException failed) {
            String operation = failed instanceof NotDirectoryException ? "readdirent " : "open ";
            return failed(directory, operation + directory + ": " + FileFault.reason(failed));
        }
        for (String name : names) {
            if (name.equals(MEMBER) || name.equals(PROXY) || Volumes.isOwnEntry(name)) continue;
            LOG.atWarn()
                    .addKeyValue("filename", name)
                    .addKeyValue("data-dir", directory.toString())
                    .log("found invalid file under data directory");
        }
        boolean member = names.contains(MEMBER);
        boolean proxy = names.contains(PROXY);
        if (member && proxy) {
            LOG.atError().addMarker(Markers.FATAL).log("invalid datadir; both member and proxy directories exist");
            return 1;
        }
        if (proxy || member) {
            LOG.atInfo()
                    .addKeyValue("data-dir", directory.toString())
                    .addKeyValue("dir-type", member ? MEMBER : PROXY)
                    .log("server has already been initialized");
        } else {
            LOG.atInfo()
                    .addKeyValue("data-dir", directory.toString())
                    .addKeyValue("dir-type", "empty")
                    .log("Initialize and start etcd server");
        }
        if (!proxy) return 0;
        LOG.atError()
                .addMarker(Markers.PANIC)
                .addKeyValue("dir-type", PROXY)
                .log("v2 http proxy has already been deprecated in 3.6");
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
