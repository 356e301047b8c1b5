package io.binnacle.prove.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;

/**
 * Delays the syncs of a running server, through {@code proof/interop/slowsync}.
 *
 * @param file holds the current delay, and is read at each sync
 */
public record SlowSync(Path repository, Path file) {
    /** The disk of the member with this data directory. */
    public static SlowSync of(Path dataDir) {
        return new SlowSync(Repository.root(), dataDir.resolveSibling(dataDir.getFileName() + ".delay"));
    }

    /** The server, with syncs that obey this delay. */
    public ServerCommand wrap(ServerCommand server) {
        return server.under(repository.resolve("proof/interop/slowsync").toString(), file.toString());
    }

    /** Delays the syncs of the files whose names have this ending; of all files, if it is empty. */
    public void delay(Duration delay, String ending) throws IOException {
        Path next = file.resolveSibling(file.getFileName() + ".next");
        Files.writeString(next, (delay.toNanos() / 1000 + " " + ending).strip());
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE); // a sync that read a half-written file would not wait
    }
}
