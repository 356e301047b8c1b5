package io.binnacle.etcd.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.AlarmRequest;
import io.binnacle.api.etcdserverpb.AlarmType;
import io.binnacle.api.status.Space;
import io.binnacle.base.Bytes;
import io.binnacle.base.Code;
import io.binnacle.base.SharedFolder;
import io.binnacle.etcd.config.ServerConfig;
import io.binnacle.etcd.flags.Flags;
import io.binnacle.io.sim.SimDisk;
import io.binnacle.io.sim.SimTime;
import io.binnacle.member.replication.cluster.Reconfiguration;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.ports.SimMember;
import io.binnacle.member.state.commands.SemVer;
import io.binnacle.member.wiring.WiredMember;
import io.binnacle.rpc.CallKind;
import io.binnacle.rpc.FakeExchange;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.RpcObserver;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Scraped metrics have etcd's names, types, labels and buckets, checked against each row of the table. */
class MetricsTableTest {

    /** Prefixes of Binnacle and JVM metrics, which are not in etcd's tables. */
    private static final List<String> OURS = List.of("binnacle_", "jvm_");

    private static final Path REFUSED = Path.of("../../docs/compat.md");

    /** Names that docs/compat.md lists as unsupported, with a reason. */
    private static List<String> refused() throws Exception {
        String text = Files.readString(REFUSED);
        int from = text.indexOf("## Metrics");
        assertThat(from).isPositive();
        return Arrays.stream(
                        text.substring(from, text.indexOf("\n## ", from + 1)).split("[^a-z0-9_]+", -1))
                .filter(word -> word.contains("_"))
                .toList();
    }

    @Test
    void everyRowOfTheTableIsImplementedOrRefusedWithAReason() throws Exception {
        Map<String, Scrape.Family> ours =
                Scrape.of(List.of(scrape("extensive").split("\n", -1))).families();
        List<String> refused = refused();
        List<String> missing = new ArrayList<>();
        List<String> differing = new ArrayList<>();
        int implemented = 0;
        int refusals = 0;
        for (String row : Files.readAllLines(SharedFolder.file("conformance/metrics.tsv"))) {
            String[] cells = row.split("\t", -1);
            if (cells[0].equals("name")) continue;
            Scrape.Family family = ours.remove(cells[0]);
            if (family == null) {
                if (refused.contains(cells[0])) {
                    refusals++;
                } else {
                    missing.add(cells[0]);
                }
                continue;
            }
            implemented++;
            List<String> bounds = cells[4].equals("-") ? List.of() : List.of(cells[4].split(",", -1));
            boolean summary = family.type().equals("summary"); // quantiles are unsupported
            if (!family.type().equals(cells[1])
                    || !(summary || family.labels().equals(Scrape.labels(cells[2])))
                    || !family.bounds().equals(bounds)) {
                differing.add(family + "\n  etcd: " + row);
            }
        }

        System.out.println("metrics.tsv: " + implemented + " implemented, " + refusals + " refused with a reason, "
                + missing.size() + " missing");
        assertThat(differing).isEmpty();
        assertThat(missing).isEmpty();
        ours.keySet().removeIf(name -> OURS.stream().anyMatch(name::startsWith));
        assertThat(ours.keySet()).as("in no row").isEmpty();
    }

    @Test
    void featuresAreListedAsEtcdListsThem() throws Exception {
        List<String> ours = List.of(scrape("basic").split("\n", -1));

        assertThat(Files.readAllLines(SharedFolder.file("golden/server/metrics-idle.txt")).stream()
                        .filter(line -> line.startsWith("etcd_server_feature_enabled{"))
                        .toList())
                .hasSizeGreaterThan(10)
                .allSatisfy(line -> assertThat(ours).contains(line));
    }

    @Test
    void durationsOfCallsAreThereWhereExtensiveMetricsAreAskedFor() throws Exception {
        assertThat(scrape("basic")).doesNotContain("grpc_server_handling_seconds");
        String labels = "grpc_method=\"Put\",grpc_service=\"etcdserverpb.KV\",grpc_type=\"unary\"";
        assertThat(scrape("extensive"))
                .contains(
                        "grpc_server_handling_seconds_bucket{" + labels + ",le=\"0.005\"} 0\n",
                        "grpc_server_handling_seconds_bucket{" + labels + ",le=\"0.01\"} 1\n",
                        "grpc_server_handling_seconds_bucket{" + labels + ",le=\"+Inf\"} 2\n",
                        "grpc_server_handling_seconds_sum{" + labels + "} 20.006\n",
                        "grpc_server_handling_seconds_count{" + labels + "} 2\n");
    }

    /**
     * Scrapes a running member that has recorded at least one event of each kind and two calls, taking 6 ms and 20 s.
     */
    static String scrape(String kind) throws Exception {
        SimDisk disk = SimMember.emptyDisk();
        SimMember life = new SimMember(new Random(2), new SimTime());
        ServerConfig config = ServerConfig.of(Flags.parse(List.of("--metrics=" + kind)));
        WiredMember wired = life.startWired(disk, List.of());
        LocalMember member = wired.member();
        life.run(() -> member.membership().clusterVersion() != null);
        assertThat(member.membership().clusterVersion()).isEqualTo(new SemVer(3, 7, 0));

        Reconfiguration changes = wired.changes();
        changes.promote(new FakeExchange("GET", "/", Metadata.EMPTY).loop(), 1, null, Long.MAX_VALUE, result -> {});
        life.run(() -> !changes.refusedPromotions().isEmpty());
        PeerSeries peers = PeerSeriesTest.withAll();
        Metrics metrics = new Metrics(
                config,
                wired,
                new MeteredDisk(disk, member.clock(), config.directories().walDir()),
                peers,
                List.of());
        wired.clients().count(Bytes.utf8("3.7"), false);
        metrics.checked("readyz", "non_learner", false);
        metrics.checked("readyz", "non_learner", true);
        life.alarm(AlarmRequest.AlarmAction.ACTIVATE, 1, AlarmType.NOSPACE);
        member.counts().storeRanges[1].observeNanos(1);
        member.counts().watchReceiveFailures.increment();
        RpcMethod put = new RpcMethod("etcdserverpb.KV", "Put", CallKind.UNARY, call -> {
            throw new AssertionError("no call is made");
        });
        RpcObserver.MethodObserver observer = metrics.rpc().method(put, 0);
        observer.handled(Code.OK, 6_000_000L);
        observer.handled(Code.UNAVAILABLE, 20_000_000_000L);
        return metrics.text(Space.UNKNOWN);
    }
}
