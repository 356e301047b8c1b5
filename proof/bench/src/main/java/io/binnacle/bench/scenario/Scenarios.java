package io.binnacle.bench.scenario;

import io.binnacle.bench.load.EtcdBenchmark;
import io.binnacle.bench.load.H2Load;
import io.binnacle.bench.load.Method;
import io.binnacle.bench.load.Request;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** All scenarios, in the order they run. */
public final class Scenarios {

    private static final String ONE = Throughput.EXISTING;
    private static final int VALUE_BYTES = Throughput.VALUE_BYTES;
    private static final long KEY_SPACE = 1_000_000;
    private static final long WARM_UP = 300_000;
    private static final Request PUT = Request.put(ONE, VALUE_BYTES);
    private static final Request GET = Request.get(ONE, false);

    private Scenarios() {}

    /** Returns all scenarios. */
    public static List<Scenario> all() {
        return Stream.of(throughput(), etcdBenchmark(), others())
                .flatMap(List::stream)
                .toList();
    }

    private static List<Scenario> throughput() {
        return List.of(
                new Throughput(
                        "put",
                        "h2load, 10 connections × 100 streams, puts of 256 bytes to one key",
                        WARM_UP,
                        500_000,
                        true,
                        (_, _) -> new H2Load(PUT, 10, 100)),
                new Throughput(
                        "get",
                        "h2load, 10 × 100, linearizable gets of one key of 256 bytes",
                        WARM_UP,
                        500_000,
                        false,
                        (_, _) -> new H2Load(GET, 10, 100)));
    }

    private static List<Scenario> etcdBenchmark() {
        return List.of(
                new Throughput(
                        "tool-put",
                        "etcd's benchmark, 10 connections, 1,000 clients, puts of 256 bytes to random keys of a"
                                + " million",
                        100_000,
                        200_000,
                        true,
                        (bed, _) -> benchmark(
                                bed,
                                Method.PUT,
                                "put",
                                "--val-size=256",
                                "--key-size=16",
                                "--key-space-size=" + KEY_SPACE)),
                new Throughput(
                        "tool-range",
                        "etcd's benchmark, 10 connections, 1,000 clients, linearizable gets of one key",
                        100_000,
                        200_000,
                        false,
                        (bed, _) -> benchmark(bed, Method.RANGE, "range", "--consistency=l", ONE + "0000000000")));
    }

    private static List<Scenario> others() {
        return List.of(
                new MillionKeys(),
                new Lists(),
                new ClusterStart(),
                new Disks(),
                new KubernetesLoad(),
                new KubernetesSize(100, 3),
                new KubernetesSize(1000, 1),
                new KubernetesSize(5000, 1),
                new Everyday(),
                new Restarts(),
                new BackupBeside(),
                new Restores(),
                new LargeCluster(),
                new LargeMember(10),
                new LargeMember(30));
    }

    private static EtcdBenchmark benchmark(Bed bed, Method method, String... arguments) throws IOException {
        Path program = bed.etcdBenchmark();
        if (program == null) {
            throw new MissingTool("etcd's benchmark (proof/interop/build proof/interop/target benchmark)");
        }
        return new EtcdBenchmark(program, method, List.of(arguments));
    }
}
