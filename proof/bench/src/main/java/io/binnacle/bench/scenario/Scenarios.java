package io.binnacle.bench.scenario;

import io.binnacle.bench.load.ClosedLoop;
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
        return Stream.of(throughput(), etcdBenchmark(), oneMember(), threeMembers(), backups(), large())
                .flatMap(List::stream)
                .toList();
    }

    private static List<Scenario> throughput() {
        Request random = Request.put("bench/random/", VALUE_BYTES);
        return List.of(
                new Throughput(
                        "put",
                        "h2load, 10 connections × 100 streams, puts of 256 bytes to one key",
                        WARM_UP,
                        500_000,
                        true,
                        (_, _) -> new H2Load(PUT, 10, 100)),
                new Throughput(
                        "put-random",
                        "own generator, 10 × 100, puts of 256 bytes to random keys of a million",
                        WARM_UP,
                        500_000,
                        true,
                        (_, server) -> ClosedLoop.random(server.clientPort(), 10, 100, random, KEY_SPACE)),
                new Throughput(
                        "put-16000",
                        "own generator, 160 × 100, puts of 256 bytes to random keys of a million",
                        WARM_UP,
                        500_000,
                        true,
                        (_, server) -> ClosedLoop.random(server.clientPort(), 160, 100, random, KEY_SPACE)),
                new Throughput(
                        "get",
                        "h2load, 10 × 100, linearizable gets of one key of 256 bytes",
                        WARM_UP,
                        500_000,
                        false,
                        (_, _) -> new H2Load(GET, 10, 100)),
                new Throughput(
                        "get-serializable",
                        "h2load, 10 × 100, serializable gets of one key of 256 bytes",
                        WARM_UP,
                        500_000,
                        false,
                        (_, _) -> new H2Load(Request.get(ONE, true), 10, 100)),
                new Throughput(
                        "txn",
                        "h2load, 10 × 100, guarded updates (if the key exists put 256 bytes, else get)",
                        WARM_UP,
                        500_000,
                        true,
                        (_, _) -> new H2Load(Request.guardedUpdate(ONE, VALUE_BYTES), 10, 100)));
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

    private static List<Scenario> oneMember() {
        return List.of(
                new LoneStream(
                        "put-lone", "h2load, 1 × 1, puts of 256 bytes to one key, server warm", PUT, 20_000, true),
                new LoneStream(
                        "get-lone", "h2load, 1 × 1, linearizable gets of one key, server warm", GET, 20_000, false),
                new DistantPuts(),
                new EmptyStart(),
                new YoungMember("young", 500, 0),
                new YoungMember("young-50", 50, 0),
                new YoungMember("young-5000", 5000, 0),
                new YoungMember("young-million", 500, KEY_SPACE),
                new MillionKeys(),
                new Lists(),
                new Floods(),
                new SlowReaders(),
                new Logins(),
                new ManyWatchers(),
                new Maintenance(),
                new Snapshots(),
                new ColdReads());
    }

    private static List<Scenario> threeMembers() {
        return List.of(
                new ThreeMembers(
                        "put-three",
                        "h2load, 10 × 100, puts of 256 bytes to one key, to the leader of three",
                        PUT,
                        true,
                        true),
                new ThreeMembers(
                        "get-follower",
                        "h2load, 10 × 100, linearizable gets of one key, to a follower of three",
                        GET,
                        false,
                        false),
                new ClusterStart(),
                new LeaderKilled(),
                new Disks(),
                new Everyday(),
                new Restarts(),
                new Ceiling(),
                new CatchUp());
    }

    private static List<Scenario> backups() {
        return List.of(new BackupRestore(), new BackupBeside(false), new BackupBeside(true));
    }

    private static List<Scenario> large() {
        return List.of(new LargeCluster(), new LargeMember(10), new LargeMember(30));
    }

    static EtcdBenchmark benchmark(Bed bed, Method method, String... arguments) throws IOException {
        Path program = bed.etcdBenchmark();
        if (program == null) {
            throw new MissingTool("etcd's benchmark (proof/interop/build proof/interop/target benchmark)");
        }
        return new EtcdBenchmark(program, method, List.of(arguments));
    }
}
