package io.binnacle.archive;

import io.binnacle.archive.format.DeltaReader;
import io.binnacle.archive.journal.Item;
import io.binnacle.io.OrderedTasks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Downloads deltas into files, a bounded number ahead of the one thread that reads them in order. */
public final class Prefetch implements AutoCloseable {
    private record Download(Path file, Item fetched) {}

    private final ArchiveReader reader;
    private final List<Item> deltas;
    private final Path directory;
    private final int fetchers;
    private final OrderedTasks<Download> downloads;
    private int started;

    /** The files go into the directory, which must exist. */
    public Prefetch(ArchiveReader reader, List<Item> deltas, Path directory, int fetchers) {
        this.reader = reader;
        this.deltas = deltas;
        this.directory = directory;
        this.fetchers = fetchers;
        this.downloads = new OrderedTasks<>("fetch", fetchers);
    }

    /** Waits for the next delta and opens it. */
    public DeltaReader next() throws IOException {
        while (downloads.pending() <= fetchers && started < deltas.size()) {
            Item delta = deltas.get(started);
            Path file = directory.resolve("delta-" + started++);
            downloads.submit(() -> new Download(file, reader.fetch(delta, file)));
        }
        Download download = downloads.next();
        try {
            return reader.openDelta(download.fetched(), download.file());
        } finally {
            Files.deleteIfExists(download.file()); // its space is freed when the reader closes it
        }
    }

    @Override
    public void close() {
        downloads.close();
    }
}
