package io.binnacle.bench.micro;

import io.binnacle.api.kv.Put;
import io.binnacle.api.kv.RaftRequest;
import io.binnacle.api.kv.RequestHeader;
import io.binnacle.backend.BackendConfig;
import io.binnacle.backend.BoltBackend;
import io.binnacle.base.Bytes;
import io.binnacle.io.AgentThread;
import io.binnacle.io.SystemClock;
import io.binnacle.io.SystemDisk;
import io.binnacle.mvcc.KvExecutor;
import io.binnacle.mvcc.LeaseBook;
import io.binnacle.mvcc.MvccConfig;
import io.binnacle.mvcc.MvccStore;
import io.binnacle.mvcc.MvccView;
import io.binnacle.mvcc.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures applying one entry to the store: decoding it and writing to the index and backend, with a new view every
 * {@value #BATCH} entries, while the committer writes pages on its own thread. As in a member, the apply loop waits for
 * the committer when the backend is full, so a long run measures the slower of the two.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(
        value = 1,
        jvmArgsAppend = {"--enable-native-access=ALL-UNNAMED", "-Xmx3g"})
@Warmup(iterations = 5, time = 1)
@Measurement(iterations = 5, time = 1)
@SuppressWarnings("NullAway.Init") // JMH calls the set-up
public class ApplyBenchmark {

    private static final int BATCH = 64;
    private static final int KEYS = 100_000;
    private static final long FULL_PAUSE_NANOS = 100_000;

    private final Bytes[] entries = new Bytes[KEYS];
    private final SplittableRandom random = new SplittableRandom(1);
    private Path directory;
    private BoltBackend backend;
    private AgentThread committer;
    private MvccStore store;
    private KvExecutor executor;
    private MvccView view;
    private long index;

    /** Opens the store and builds the entries. */
    @Setup(Level.Trial)
    public void open() throws IOException, InterruptedException {
        Bytes value = Keys.value(256);
        for (int at = 0; at < KEYS; at++) {
            Bytes request = new Put(Keys.of(at), value, 0, false, false, false).encoded();
            entries[at] = RaftRequest.encode(RaftRequest.Kind.PUT, request, new RequestHeader(at + 1, "", 0));
        }
        directory = Files.createTempDirectory("bench-apply");
        BackendConfig config = BackendConfig.defaults(this::wakeCommitter, () -> {}, ApplyBenchmark::fail);
        backend = BoltBackend.open(new SystemDisk(), directory.resolve("db"), config, new SystemClock(), () -> {});
        committer = new AgentThread(backend.committer(), new SystemClock(), (_, failure) -> fail(failure));
        committer.start();
        store = MvccStore.restore(backend, MvccConfig.DEFAULT, (_, _) -> {});
        executor = new KvExecutor(store, new NoLeases());
        view = store.view();
    }

    private void wakeCommitter() {
        if (committer != null) committer.wake();
    }

    private static void fail(Throwable failure) {
        throw new IllegalStateException("the committer failed", failure);
    }

    /** Puts 256 bytes to one of 100,000 keys at random. */
    @Benchmark
    public Outcome put() {
        RaftRequest entry = RaftRequest.decode(entries[random.nextInt(KEYS)]);
        // terminates: the committer progresses or throws
        while (backend.full()) LockSupport.parkNanos(FULL_PAUSE_NANOS);
        Outcome outcome = executor.put(Put.decode(entry.request()));
        backend.entryApplied(++index, 1);
        if (index % BATCH == 0) {
            MvccView before = view;
            view = store.view();
            before.release();
        }
        return outcome;
    }

    /** Stops the committer and deletes the file. */
    @TearDown(Level.Trial)
    public void close() throws IOException {
        view.release();
        committer.stop();
        backend.close();
        Files.delete(directory.resolve("db"));
        Files.delete(directory);
    }

    /** A stub, since no put here uses a lease. */
    private static final class NoLeases implements LeaseBook {
        @Override
        public boolean exists(long leaseId) {
            return false;
        }

        @Override
        public void attach(long leaseId, Bytes key) {
            throw new IllegalStateException("a lease in a benchmark without leases");
        }

        @Override
        public void detach(long leaseId, Bytes key) {
            throw new IllegalStateException("a lease in a benchmark without leases");
        }
    }
}
