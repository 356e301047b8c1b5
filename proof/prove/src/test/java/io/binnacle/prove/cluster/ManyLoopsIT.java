package io.binnacle.prove.cluster;

import static io.binnacle.prove.cluster.MixedLoad.LOCKED;
import static io.binnacle.prove.cluster.MixedLoad.PASSWORD;
import static io.binnacle.prove.cluster.MixedLoad.ROOT;
import static io.binnacle.prove.cluster.MixedLoad.SWAPPED;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.mvccpb.Event;
import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.base.Seed;
import io.binnacle.prove.Needs;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.history.EventLog;
import io.binnacle.prove.history.Operation;
import io.binnacle.prove.history.RecordingClients;
import io.binnacle.prove.history.WatchedHistory;
import io.binnacle.prove.process.Hardware;
import io.binnacle.prove.process.ProxyProcess;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.Waiting;
import io.binnacle.prove.wire.Http1;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three members and a gRPC proxy, with eight event loops each, serve every kind of request at once. */
@LongTest
@Timeout(value = 15, unit = TimeUnit.MINUTES)
@Covers(
        seconds = 25,
        paths = {"lib/rpc/src/main", "serving/service/", "serving/admission/", "mvcc/watch/", "proxy/grpc/"})
final class ManyLoopsIT {

    private static final int LOOPS = 8;
    private static final int CLIENTS = 8;
    private static final int ROUNDS = Seed.count(4, 100);
    private static final String LAST = "last";
    private static final String PPROF = "--enable-pprof";
    private static final Duration PACE = Duration.ofMillis(20);
    private static final Duration WAIT_MAX = Duration.ofSeconds(60);

    private final Random random = Seed.random();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    /** As many to each process as it has loops, which take them in turn. */
    private final List<EtcdClient> connections = new ArrayList<>();

    @AfterEach
    void close() {
        threads.shutdownNow();
        connections.forEach(EtcdClient::close);
    }

    @Test
    void requestsOnManyEventLoopsLoseNothingAndKeepTheirOrder(@TempDir Path temp) throws Exception {
        ServerCommand server = new Hardware(2 * LOOPS, 2048).runs(Needs.ourServer());
        // No request may fail, so a busy machine must cause no election and break no peer stream.
        List<String> flags = List.of("--bcrypt-cost=4", "--election-timeout=5000", "--raft-read-timeout=1m", PPROF);
        try (Cluster cluster = Cluster.found(temp, Collections.nCopies(3, server), flags);
                ProxyProcess proxy = ProxyProcess.start(server, String.join(",", cluster.addresses()), PPROF)) {
            List<String> addresses = Stream.concat(cluster.addresses().stream(), Stream.of(proxy.address()))
                    .toList();
            List<Integer> ports = addresses.stream().map(ManyLoopsIT::port).toList();
            List<Integer> memberPorts = ports.subList(0, cluster.size());
            connect(addresses);

            List<Event> events = load(memberPorts);

            long puts = events.stream()
                    .filter(event -> event.getType() == Event.EventType.PUT)
                    .count();
            for (int member : cluster.running()) {
                requireSettled(ports.get(member));
                assertThat(metric(ports.get(member), "etcd_mvcc_put_total")).isEqualTo(puts);
                assertThat(cluster.process(member).log().lines()).noneMatch(line -> line.contains("unexpected error"));
            }
            assertThat(memberPorts.stream()
                            .mapToLong(port -> metric(port, "grpc_server_handled_total", "\"OK\"", "\"LeaseGrant\""))
                            .sum())
                    .isEqualTo((long) CLIENTS * ROUNDS);
            for (int port : ports) {
                assertThat(metric(port, "binnacle_unexpected_errors_total")).isZero();
                assertThat(Http1.text(port, "/debug/pprof/goroutine").lines())
                        .filteredOn(line -> line.startsWith("\"client-"))
                        .hasSize(LOOPS);
            }
        }
    }

    private void connect(List<String> addresses) {
        try (EtcdClient first = new EtcdClient(addresses.getFirst(), "")) {
            first.put(SWAPPED, "0").orThrow();
            first.put(LOCKED, "0").orThrow();
            first.requireLogins(PASSWORD);
            for (int loop = 0; loop < LOOPS; loop++) {
                for (String address : addresses) connections.add(logIn(address));
            }
        }
        connections.forEach(EtcdClient::awaitReads);
    }

    private static EtcdClient logIn(String address) {
        return new EtcdClient(address, "").as(ROOT, PASSWORD, WAIT_MAX);
    }

    /** Runs the clients and the watchers, checks what they have seen, and returns all events. */
    private List<Event> load(List<Integer> ports) throws Exception {
        // Two streams to each process. Those on one connection have one token, so the proxy shares their watchers.
        List<Future<ProgressWatch>> watches = connections.subList(0, connections.size() / LOOPS).stream()
                .flatMap(each -> Stream.of(each, each))
                .map(each -> threads.submit(new ProgressWatch(each, SWAPPED, LAST)::follow))
                .toList();
        RecordingClients recorded = RecordingClients.ofCluster(connections.reversed(), PACE);
        recorded.start(2 * CLIENTS, random.nextInt());
        List<Operation> history;
        try {
            runRounds(ports);
        } finally {
            history = recorded.stop();
        }
        EtcdClient client = connections.getFirst();
        long last = client.write(Kv.put(LAST, ""));

        assertThat(List.of(client.awaitValue(SWAPPED), client.awaitValue(LOCKED)))
                .containsOnly(Integer.toString(CLIENTS * ROUNDS));
        assertThat(recorded.refusals()).isEmpty();
        assertThat(history).filteredOn(operation -> operation.output() == null).isEmpty();
        EventLog log = new EventLog();
        try (EtcdClient reader = logIn(ServerSetup.LOOPBACK + ":" + ports.getFirst())) {
            log.resume(reader);
            assertThat(new WatchedHistory(history).wrong(log::text, last)).isEmpty();
        }
        List<Event> events = new ArrayList<>();
        for (long revision = 2; revision <= last; revision++) {
            events.add(log.at(revision).getFirst().toBuilder().clearPrevKv().build());
        }
        for (Future<ProgressWatch> watch : watches) {
            ProgressWatch seen = watch.get(WAIT_MAX.toSeconds(), TimeUnit.SECONDS);
            assertThat(seen.ofAllKeys()).isEqualTo(events);
            assertThat(seen.ofOneKey()).hasSize(1 + CLIENTS * ROUNDS);
        }
        return events;
    }

    private void runRounds(List<Integer> ports) throws Exception {
        CompletionService<MixedLoad> clients = new ExecutorCompletionService<>(threads);
        for (int number = 0; number < CLIENTS; number++) {
            MixedLoad load = new MixedLoad("client" + number, connections, ports, new Random(random.nextLong()));
            clients.submit(() -> {
                for (int round = 0; round < ROUNDS; round++) load.round(round);
                return load;
            });
        }
        // In the order of their ends, since the others wait for a client that has failed with the lock.
        for (int number = 0; number < CLIENTS; number++) clients.take().get();
    }

    private static void requireSettled(int port) {
        Waiting.until(
                "the end of every call and every watcher",
                WAIT_MAX,
                () -> metric(port, "grpc_server_started_total") == metric(port, "grpc_server_handled_total")
                        && metric(port, "etcd_debugging_mvcc_watcher_total") == 0);
    }

    /** The sum of the series that have this name and these labels, of which there must be one. */
    private static long metric(int port, String name, String... labels) {
        return Http1.text(port, "/metrics")
                .lines()
                .filter(line -> line.startsWith(name) && Arrays.stream(labels).allMatch(line::contains))
                .map(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .reduce(Long::sum)
                .orElseThrow();
    }

    private static int port(String address) {
        return Integer.parseInt(address.substring(address.indexOf(':') + 1));
    }
}
