package io.binnacle.bench.scenario;

import io.binnacle.bench.load.EtcdBenchmark;
import io.binnacle.bench.load.Method;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** All scenarios, in the order they run. */
public final class Scenarios {

    private static final String ONE = Throughput.EXISTING;
    private static final long KEY_SPACE = 1_000_000;

    private Scenarios() {}

    /** Returns all scenarios. */
    public static List<Scenario> all() {
        return Stream.concat(etcdBenchmark().stream(), others().stream()).toList();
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
