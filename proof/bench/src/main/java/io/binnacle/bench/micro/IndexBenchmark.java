package io.binnacle.bench.micro;

import io.binnacle.base.Bytes;
import io.binnacle.mvcc.index.IndexView;
import io.binnacle.mvcc.index.KeyIndex;
import io.binnacle.mvcc.index.KeyRevision;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures the key index at its two extremes: a million keys with one revision each, and one key with a million
 * revisions.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(value = 1, jvmArgsAppend = "-Xmx3g")
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
public class IndexBenchmark {

    private static final int REVISION_LENGTH = 300;

    /** The number of keys. There are always a million revisions in total. */
    @Param({"1000000", "1"})
    public int keys;

    /** The number of puts between two views, that is, entries applied in one batch. */
    @Param({"1", "64"})
    public int batch;

    private static final int REVISIONS = 1_000_000;

    private Bytes[] names = {};
    private KeyIndex index = new KeyIndex();
    private IndexView view = index.view();
    private final KeyRevision cell = new KeyRevision();
    private SplittableRandom random = new SplittableRandom(1);
    private long revision;

    /** Rebuilds the index for each iteration, since puts make it grow. */
    @Setup(Level.Iteration)
    public void fill() {
        if (names.length != keys) names = Keys.first(keys);
        index = new KeyIndex();
        random = new SplittableRandom(1);
        for (revision = 2; revision < REVISIONS + 2; revision++) add(names[(int) (revision % keys)]);
        view = index.view();
    }

    /** Overwrites a random key. */
    @Benchmark
    public IndexView put() {
        add(names[random.nextInt(keys)]);
        if (++revision % batch == 0) view = index.view();
        return view;
    }

    /** Looks up the latest revision of a random key. */
    @Benchmark
    public boolean findNewest() {
        return view.findLive(names[random.nextInt(keys)], Long.MAX_VALUE, cell);
    }

    /** Looks up a random key at a random past revision. */
    @Benchmark
    public boolean findPast() {
        return view.findLive(names[random.nextInt(keys)], 2 + random.nextInt(REVISIONS), cell);
    }

    private void add(Bytes key) {
        index.add(key, cell.put(revision, 0, revision, 1, REVISION_LENGTH, false));
    }
}
