package io.binnacle.archive;

import io.binnacle.archive.format.DeltaReader;
import io.binnacle.archive.journal.Item;
import io.binnacle.archive.journal.Parallel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Downloads deltas into files, a bounded number ahead of the one thread that reads them in order. */
public final class Prefetch implements AutoCloseable {
    private record Download(Path file, Future<Item> fetched) {}

    private final ArchiveReader reader;
    private final List<Item> deltas;
    private final Path directory;
    private final int fetchers;
    private final ExecutorService threads;
    private final Deque<Download> downloads = new ArrayDeque<>();
    private int started;

    /** The files go into the directory, which must exist. */
    public Prefetch(ArchiveReader reader, List<Item> deltas, Path directory, int fetchers) {
        this.reader = reader;
        this.deltas = deltas;
        this.directory = directory;
        this.fetchers = fetchers;
        // Failures reach the reading thread through the futures.
        this.threads = Executors.newFixedThreadPool(
                fetchers, Thread.ofPlatform().name("fetch-", 1).daemon().factory());
    }

    /** Waits for the next delta and opens it. */
    public DeltaReader next() throws IOException {
        while (downloads.size() <= fetchers && started < deltas.size()) {
            Item delta = deltas.get(started);
            Path file = directory.resolve("delta-" + started++);
            downloads.add(new Download(file, threads.submit(() -> reader.fetch(delta, file))));
        }
        Download download = downloads.remove();
        try {
            return reader.openDelta(Parallel.await(download.fetched()), download.file());
        } finally {
            Files.deleteIfExists(download.file()); // its space is freed when the reader closes it
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
        threads.close();
    }
}
