package io.binnacle.etcdbrctl.backup;

import io.binnacle.toolkit.store.Scratch;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The writer's scratch directory. It is made again if it vanishes, as old ones in {@code /tmp} do. Thread-safe. */
final class Workspace implements Closeable {
    private final Path parent;
    private Scratch scratch;

    Workspace(Path parent) throws IOException {
        this.parent = parent;
        this.scratch = Scratch.in(parent);
    }

    synchronized Path path() throws IOException {
        if (!Files.isDirectory(scratch.path())) {
            scratch.close();
            scratch = Scratch.in(parent);
        }
        return scratch.path();
    }

    @Override
    public synchronized void close() throws IOException {
        scratch.close();
    }
}
