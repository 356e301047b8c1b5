package io.binnacle.bench.micro;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.bolt.BoltBucket;
import io.binnacle.bolt.BoltFile;
import io.binnacle.bolt.BoltOptions;
import io.binnacle.bolt.BoltSnapshot;
import io.binnacle.bolt.BoltWriter;
import io.binnacle.io.SystemDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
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

/** Measures lookups in a bbolt file with 200,000 20-byte keys and 256-byte values, all in the page cache. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(value = 1, jvmArgsAppend = "--enable-native-access=ALL-UNNAMED")
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@SuppressWarnings("NullAway.Init") // JMH calls the set-up
public class PageSearchBenchmark {

    private static final int KEYS = 200_000;
    private static final Bytes BUCKET = Bytes.utf8("key");

    private final Bytes[] names = Keys.first(KEYS);
    private final SplittableRandom random = new SplittableRandom(1);
    private Path directory;
    private BoltFile file;
    private BoltSnapshot snapshot;
    private BoltBucket bucket;

    @Setup(Level.Trial)
    public void fill() throws IOException {
        directory = Files.createTempDirectory("bench-bolt");
        file = BoltFile.open(
                new SystemDisk(),
                directory.resolve("db"),
                BoltOptions.defaults().withNoSync(true));
        BoltWriter writer = file.begin();
        writer.createBucket(BUCKET);
        Bytes value = Keys.value(256);
        for (Bytes name : names) writer.put(BUCKET, name, value);
        writer.commit();
        snapshot = file.snapshot();
        bucket = Check.present(snapshot.bucket(BUCKET));
    }

    /** Looks up a value and copies it out. */
    @Benchmark
    public @Nullable Bytes get() {
        return bucket.get(names[random.nextInt(KEYS)]);
    }

    @TearDown(Level.Trial)
    public void delete() throws IOException {

        snapshot.close();
        file.close();
        Files.delete(directory.resolve("db"));
        Files.delete(directory);
    }
}
