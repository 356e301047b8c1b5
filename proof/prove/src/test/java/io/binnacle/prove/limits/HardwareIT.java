package io.binnacle.prove.limits;

import static io.binnacle.prove.client.EtcdClient.nextOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.SnapshotResponse;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.base.Skip;
import io.binnacle.prove.Needs;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.cluster.Node;
import io.binnacle.prove.process.Hardware;
import io.binnacle.prove.process.MemoryCgroup;
import io.binnacle.prove.process.ProxyProcess;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerLog;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.Waiting;
import io.binnacle.prove.wire.Http1;
import io.binnacle.prove.wire.OpenCall;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The largest legal requests work with any number of processors and any memory limit. */
@LongTest
@Covers(
        seconds = 120,
        paths = {"base/Parallelism", "rpc/flow/", "watch/FlowControl", "grpc/Outbox", "bin/etcd"})
final class HardwareIT {

    /** The default {@code --max-request-bytes}, less the key and the entry's header. */
    private static final int VALUE_BYTES = 1536 * 1024 - 64;
    /** One for each event loop that a member can have. */
    private static final int CONNECTIONS = 16;

    private static final int WATCHES_PER_CONNECTION = 4;
    /** Together they are larger than the smallest budget for buffers. */
    private static final int DELETED_AT_ONCE = 4;

    private static final Duration ANSWER_MAX = Duration.ofMinutes(1);

    private final ServerSetup setup;
    private final List<EtcdClient> clients = new ArrayList<>();

    HardwareIT(@TempDir Path temp) {
        setup = ServerSetup.recorded(temp, List.of());
    }

    @AfterEach
    void close() {
        clients.forEach(EtcdClient::close);
    }

    static Stream<Hardware> table() {
        return Stream.of(1, 2, 8, 64, 192)
                .flatMap(processors -> Stream.of(128, 512, 4096).map(memoryMiB -> new Hardware(processors, memoryMiB)));
    }

    @ParameterizedTest
    @MethodSource("table")
    void theLargestRequestsWorkWithinTheLimit(Hardware hardware) throws Exception {
        serveLargestRequests(hardware.runs(Needs.ourServer()), hardware.memoryMiB());
    }

    /** The JVM finds this limit by itself, and the kernel would kill the member beyond it. */
    @Test
    void theLargestRequestsWorkOn192ProcessorsInACgroupOf128MiB() throws Exception {
        try (MemoryCgroup group = MemoryCgroup.create(128).orElseThrow(() -> Skip.absent(MemoryCgroup.NEEDED))) {
            ServerCommand server = Hardware.onProcessors(192, Needs.ourServer());
            serveLargestRequests(group.runs(server), 128);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {128, 512})
    void theLargestRequestsPassAProxyOn192Processors(int memoryMiB) throws Exception {
        ServerCommand small = new Hardware(192, memoryMiB).runs(Needs.ourServer());
        try (ServerProcess _ = ServerProcess.start(Needs.ourServer(), setup);
                ProxyProcess proxy = ProxyProcess.start(small, setup.clientAddress())) {
            connectAll(proxy.address());
            for (int number = 0; number < 3; number++) overwriteWatched(number);
            assertThat(clients.getFirst().everything().getKvsList()).hasSize(3).allMatch(pair -> holds(pair, 'b'));
            putToManyWatchers();
        }
    }

    @Test
    void eachConnectionThatIsClosedForItsBuffersIsLoggedAndCounted() throws Exception {
        try (Node member = Node.serving(Needs.ourServerWithin(256), setup)) {
            ServerLog log = member.process().log();
            List<Socket> stalled = new ArrayList<>();
            try {
                while (stalled.size() < 40) stalled.add(stallInRequest());
                Waiting.until("a close", ANSWER_MAX, () -> closedConnections() > 0);
                clients.add(EtcdClient.impatient(setup.clientAddress(), ANSWER_MAX));
                clients.getFirst().write(put(0, 'a')); // its turn comes after theirs
                Waiting.until(
                        "a line for each close",
                        ANSWER_MAX,
                        () -> log.count("\"limit\":\"buffer_bytes\"") == closedConnections());
                assertThat(log.contains("\"remote-addr\":\"127.0.0.1:")).isTrue();
            } finally {
                for (Socket socket : stalled) socket.close();
            }
        }
    }

    private void serveLargestRequests(ServerCommand command, int limitMiB) throws Exception {
        try (ServerProcess member = ServerProcess.start(command, setup)) {
            connectAll(setup.clientAddress());
            for (int number = 0; number < CONNECTIONS; number++) overwriteWatched(number);
            EtcdClient client = clients.getFirst();

            assertThat(client.everything().getKvsList()).hasSize(CONNECTIONS).allMatch(pair -> holds(pair, 'b'));
            putToManyWatchers();
            List<Event> history = new ArrayList<>();
            OpenCall fromStart = watch(client, 0, CONNECTIONS, 1);
            while (history.size() < 2 * CONNECTIONS)
                history.addAll(nextOf(fromStart).getEventsList());
            fromStart.cancel();
            assertThat(history)
                    .filteredOn(event -> holds(event.getPrevKv(), 'a'))
                    .hasSize(CONNECTIONS);
            assertThat(snapshotBytes(client)).isGreaterThan(2L * CONNECTIONS * VALUE_BYTES);
            var delete = Kv.delete(key(0), key(DELETED_AT_ONCE));
            assertThat(client.delete(delete.setPrevKv(true).build()).orThrow().getPrevKvsList())
                    .hasSize(DELETED_AT_ONCE)
                    .allMatch(pair -> holds(pair, 'b'));

            assertThat(closedConnections()).isZero();
            assertThat(member.log().contains("\"memory-limit-bytes\":" + ((long) limitMiB << 20)))
                    .isTrue();
            assertThat(member.anonymousMiB()).isLessThan(limitMiB);
        }
    }

    /** Puts a key twice on its own connection, which also watches it. */
    private void overwriteWatched(int number) {
        EtcdClient client = clients.get(number);
        client.write(put(number, 'a'));
        OpenCall watch = watch(client, number, number + 1, 0);
        PutRequest again = put(number, 'b').setPrevKv(true).build();
        assertThat(holds(client.put(again).orThrow().getPrevKv(), 'a')).isTrue();
        assertThat(nextOf(watch).getEventsList())
                .singleElement()
                .matches(event -> holds(event.getKv(), 'b') && holds(event.getPrevKv(), 'a'));
    }

    /** The copies of one event are larger together than any budget for buffers under 1 GiB. */
    private void putToManyWatchers() {
        List<OpenCall> watches = new ArrayList<>();
        for (EtcdClient client : clients) {
            for (int count = 0; count < WATCHES_PER_CONNECTION; count++)
                watches.add(watch(client, CONNECTIONS, CONNECTIONS + 1, 0));
        }
        clients.getFirst().write(put(CONNECTIONS, 'c'));
        for (OpenCall watch : watches)
            assertThat(nextOf(watch).getEventsList()).singleElement().matches(event -> holds(event.getKv(), 'c'));
    }

    private void connectAll(String address) {
        while (clients.size() < CONNECTIONS) clients.add(new EtcdClient(address, ""));
        clients.getFirst().awaitReads();
    }

    /** Sends most of a large JSON request, and nothing more. */
    private Socket stallInRequest() throws IOException {
        Socket socket = RawRequests.connect(setup.clientPort());
        String head = "POST /v3/kv/put HTTP/1.1\r\nHost: h\r\nContent-Length: 2000000\r\n\r\n{\"value\":\"";
        socket.getOutputStream().write(Kv.bytes(head + "A".repeat(1_000_000)).toByteArray());
        return socket;
    }

    private long closedConnections() {
        String page = Http1.text(setup.clientPort(), "/metrics");
        return Long.parseLong(page.replaceAll("(?s).*reached_total.limit=\"buffer_bytes\". (\\d+).*", "$1"));
    }

    private static String key(int number) {
        return "/large/" + (100 + number);
    }

    private static ByteString value(char letter) {
        return Kv.bytes(String.valueOf(letter).repeat(VALUE_BYTES));
    }

    private static PutRequest.Builder put(int number, char letter) {
        return Kv.put(key(number), "").setValue(value(letter));
    }

    private static boolean holds(KeyValue pair, char letter) {
        return pair.getValue().equals(value(letter));
    }

    private static OpenCall watch(EtcdClient client, int from, int to, long revision) {
        return client.awaitWatch(
                Kv.watch(key(from), key(to)).setStartRevision(revision).setPrevKv(true));
    }

    /** Reads a snapshot, and checks it against the digest that ends it. */
    private static long snapshotBytes(EtcdClient client) throws Exception {
        OpenCall call = client.open("/etcdserverpb.Maintenance/Snapshot");
        call.send(new byte[0]);
        call.halfClose();
        MessageDigest digest = MessageDigest.getInstance("SHA-256");
        long bytes = 0;
        SnapshotResponse part;
        do {
            part = call.message(SnapshotResponse.parser(), ANSWER_MAX);
            digest.update(part.getBlob().asReadOnlyByteBuffer());
            bytes += part.getBlob().size();
        } while (part.getRemainingBytes() > 0);
        SnapshotResponse last = call.message(SnapshotResponse.parser(), ANSWER_MAX);
        assertThat(last.getBlob().toByteArray()).isEqualTo(digest.digest());
        return bytes;
    }
}
