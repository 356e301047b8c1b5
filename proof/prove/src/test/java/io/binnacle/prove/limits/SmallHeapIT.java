package io.binnacle.prove.limits;

import static io.binnacle.prove.limits.RawRequests.awaitHeaders;
import static io.binnacle.prove.limits.RawRequests.connect;
import static io.binnacle.prove.limits.RawRequests.get;
import static io.binnacle.prove.limits.RawRequests.http1;
import static io.binnacle.prove.limits.RawRequests.http2;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.binnacle.api.etcdserverpb.MemberAddRequest;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RequestOp;
import io.binnacle.api.etcdserverpb.WatchRequest;
import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.etcd.net.ClientFiles;
import io.binnacle.prove.Needs;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.cluster.Node;
import io.binnacle.prove.limits.RawRequests.Read;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.wire.OpenCall;
import io.binnacle.prove.wire.Outcome;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A member survives clients that ask, all at once, for more data than fits in its heap and are slow to read it. It may
 * disconnect them, but must keep serving everybody else. The same holds for clients that open more than it has room
 * for.
 */
@LongTest
@Covers(
        seconds = 50,
        paths = {"base/HeapShares", "serving/service/", "serving/admission/", "lib/rpc/src/main"})
final class SmallHeapIT {
    private static final int KEYS = 6;
    private static final int VALUE_BYTES = 1_400_000;
    private static final int REQUESTS = 100;

    private static final RangeRequest ONE = Kv.get("k0").build();
    private static final RangeRequest ALL = Kv.get("k0", "l").build();
    private static final Read WATCH = Read.grpc("watch", "Watch/Watch", WatchRequest.newBuilder());

    private final int metricsPort = ServerSetup.freePort();
    private final String metricsFlag = "--listen-metrics-urls=http://127.0.0.1:" + metricsPort;
    private final List<Socket> sockets = new ArrayList<>();

    @AfterEach
    void closeSockets() throws IOException {
        for (Socket socket : sockets) socket.close();
        sockets.clear();
    }

    private static List<Read> reads() {
        RangeRequest sorted =
                ALL.toBuilder().setSortOrder(RangeRequest.SortOrder.DESCEND).build();
        RequestOp range = Kv.op(ALL.toBuilder());
        return List.of(
                Read.grpc("range", "KV/Range", ALL.toBuilder()),
                Read.grpc("one key", "KV/Range", ONE.toBuilder()),
                Read.grpc("sorted by key", "KV/Range", sorted.toBuilder()),
                Read.grpc(
                        "sorted by value",
                        "KV/Range",
                        sorted.toBuilder()
                                .setSortTarget(RangeRequest.SortTarget.VALUE)
                                .setLimit(2)),
                Read.grpc("transaction", "KV/Txn", Kv.txn(range, range)),
                Read.grpc("range stream", "KV/RangeStream", ALL.toBuilder()),
                Read.json("JSON range", "{\"key\":\"azA=\",\"range_end\":\"bA==\"}"),
                Read.json("JSON key", "{\"key\":\"azA=\"}"));
    }

    @Test
    void aMemberSurvivesManyLargeAnswersAtOnce(@TempDir Path temp) throws Exception {
        ServerSetup plain = ServerSetup.recorded(temp, List.of());
        int tlsPort = ServerSetup.freePort();
        String urls = "http://" + plain.clientAddress() + ",https://127.0.0.1:" + tlsPort;
        ServerSetup setup = plain.withFlags(List.of("--auto-tls", "--listen-client-urls=" + urls));
        try (Node member = Node.serving(smallHeap(), setup)) {
            EtcdClient client = member.client();
            // More than the heap in total, so the in-memory log is at its limit as well.
            for (int at = 0; at < REQUESTS; at++) put(client, "k" + at % KEYS, VALUE_BYTES);
            for (Read read : reads()) {
                boolean json = read.type().endsWith("json"); // served over HTTP/2 only with TLS
                sockets.add(json ? secured(connect(tlsPort)) : connect(member.clientPort()));
                ask(http2(read, REQUESTS), in -> awaitHeaders(in, 1));
                assertServes(member, read.name() + " on one connection");
                closeSockets();

                while (sockets.size() < REQUESTS) sockets.add(connect(member.clientPort()));
                ask(
                        json ? http1(read) : http2(read, 1),
                        json ? RawRequests::awaitStatusLine : in -> awaitHeaders(in, 1));
                assertServes(member, read.name() + " on many connections");
                closeSockets();
            }
            assertThat(client.range(ALL).orThrow().getKvsList())
                    .hasSize(KEYS)
                    .allMatch(pair -> pair.getValue().size() == VALUE_BYTES);
        }
    }

    @Test
    void aMemberSurvivesLargeWritesThatWaitForAQuorum(@TempDir Path temp) throws Exception {
        PutRequest large = Kv.putZeros("k0", VALUE_BYTES).build();
        var absentVoter = MemberAddRequest.newBuilder().addPeerURLs("http://127.0.0.1:" + ServerSetup.freePort());
        try (Node member = Node.serving(smallHeap(), temp);
                ExecutorService threads = Executors.newFixedThreadPool(REQUESTS)) {
            member.client().call(absentVoter).orThrow();
            Callable<String> write = () -> {
                try (EtcdClient own = new EtcdClient(member.address(), "")) {
                    return own.put(large).toString();
                }
            };

            List<Future<String>> answers = threads.invokeAll(Collections.nCopies(2 * REQUESTS, write));

            assertThat(member.process().exit()).as(member.log()).isNull();
            assertThat(answers)
                    .extracting(Future::resultNow)
                    .as("they wait in their clients, and end as on etcd")
                    .allMatch(answer -> answer.contains("request timed out") || answer.contains("deadline exceeded"));
            member.client().status().orThrow();
        }
    }

    @Test
    @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aMemberSurvivesJsonRequestsThatNeverEnd(@TempDir Path temp) throws Exception {
        byte[] request = http1(Read.json("unfinished", "{\"key\":\"" + "A".repeat(VALUE_BYTES)));
        byte[] unfinished = Arrays.copyOf(request, request.length - 1);
        CountDownLatch closed = new CountDownLatch(10); // several times what the budget holds
        try (Node member = Node.serving(smallHeap(), temp);
                ExecutorService senders = Executors.newVirtualThreadPerTaskExecutor()) {
            try {
                while (sockets.size() < 2 * REQUESTS) {
                    Socket socket = connect(member.clientPort());
                    sockets.add(socket);
                    socket.setSoTimeout(0);
                    senders.execute(() -> sendUntilClosed(socket, unfinished, closed));
                }

                do {
                    assertServes(member, "unfinished JSON requests");
                } while (!closed.await(100, TimeUnit.MILLISECONDS));
                assertServes(member, "after it closed connections");
            } finally {
                closeSockets();
            }
        }
    }

    /** Counts down once either side has closed the connection. */
    private static void sendUntilClosed(Socket socket, byte[] bytes, CountDownLatch closed) {
        try {
            socket.getOutputStream().write(bytes);
            socket.getInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (IOException reset) {
            // one of the two ways in which it is closed
        }
        closed.countDown();
    }

    @Test
    @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aMemberSurvivesMoreStreamsAndConnectionsThanItHasRoomFor(@TempDir Path temp) throws Exception {
        ServerCommand command = smallHeap().under("sh", "-c", "ulimit -n 400 && exec \"$@\"", "sh");
        try (Node member = Node.serving(command, temp, metricsFlag, "--snapshot-count=5")) {
            Socket watches = connect(member.clientPort());
            sockets.add(watches);
            watches.getOutputStream().write(http2(WATCH, 8_000));
            for (int count = 0; count < 400; count++) sockets.add(connect(member.clientPort()));
            for (int count = 0; count < 60; count++)
                sockets.add(connect(member.setup().peerPort()));
            for (int count = 0; count < 12; count++) sockets.add(connect(metricsPort));

            for (String limit :
                    List.of("call_bytes", "client_connections", "peer_connections", "metrics_connections")) {
                while (!reached(limit)) assertServes(member, limit);
            }
            for (int count = 0; count < 20; count++) assertServes(member, "snapshots need new files");
            assertThat(get(member.setup().peerPort(), "/version")).contains("etcdserver");
            closeSockets();
            assertThat(get(member.clientPort(), "/health")).contains("true");
            assertThat(member.process().log().lines())
                    .filteredOn(line -> line.contains("too many client connections"))
                    .hasSize(1);
        }
    }

    @Test
    @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aMemberSurvivesClientsThatReachEveryLimitAtOnce(@TempDir Path temp) throws Exception {
        try (Node member = Node.serving(smallHeap(), temp, metricsFlag);
                EtcdClient client = EtcdClient.impatient(member.address(), Duration.ofMinutes(1))) {
            OpenCall watchers = client.open(WATCH.path());
            for (int count = 0; !reached("watcher_bytes"); count++) {
                watchers.send(Kv.creation(Kv.watch(count + "k".repeat(400_000))));
                assertThat(watchers.receive(Duration.ofMinutes(1))).isInstanceOf(Outcome.Message.class);
            }
            for (int count = 0; count < 6; count++) send(member.clientPort(), http2(WATCH, 4_000));
            byte[] body = http1(Read.json("unfinished", "{\"key\":\"" + "A".repeat(VALUE_BYTES)));
            for (int count = 0; count < 5; count++) { // several times the budget, so most wait in turn
                send(member.clientPort(), Arrays.copyOf(body, body.length - 1));
            }
            while (!reached("client_connections")) {
                for (int count = 0; count < 100; count++) send(member.clientPort(), http2(WATCH, 3));
            }
            while (!reached("call_bytes")) assertServes(member, "calls");

            // The first waits until each silent sender before it has had its turn, and is closed.
            for (int count = 0; count < 200; count++) put(client, "k" + count % KEYS, 300_000);

            assertServes(member, "every limit");
        }
    }

    /** Sends on a new connection, which the member may close to free memory. */
    private void send(int port, byte[] request) throws IOException {
        sockets.add(connect(port));
        try {
            sockets.getLast().getOutputStream().write(request);
        } catch (SocketException disconnected) {
            sockets.removeLast().close();
        }
    }

    private boolean reached(String limit) throws IOException {
        return !get(metricsPort, "/metrics").contains("binnacle_limit_reached_total{limit=\"" + limit + "\"} 0");
    }

    private static ServerCommand smallHeap() {
        return Needs.ourServer()
                .under(
                        "env",
                        "BINNACLE_AOT=off",
                        "BINNACLE_JAVA_OPTS=-Xmx128m -XX:ActiveProcessorCount=96 -XX:TieredStopAtLevel=1");
    }

    private static void put(EtcdClient client, String key, int valueBytes) {
        client.write(Kv.putZeros(key, valueBytes));
    }

    /** Reads just enough to know that the member has started to answer. */
    private interface Beginning {
        void await(DataInputStream in) throws IOException;
    }

    private static void assertServes(Node member, String load) {
        assertThatCode(() -> put(member.client(), "alive", 1))
                .as(() -> load + member.log())
                .doesNotThrowAnyException();
    }

    private static Socket secured(Socket plain) throws IOException, GeneralSecurityException {
        SSLContext context = new ClientFiles("", "", "", true).context();
        SSLSocket socket =
                (SSLSocket) context.getSocketFactory().createSocket(plain, "localhost", plain.getPort(), true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {"h2"});
        socket.setSSLParameters(parameters);
        return socket;
    }

    /**
     * Sends the request on every socket, and waits until the first response has begun. Nobody reads it, so most of the
     * others wait for room.
     */
    private void ask(byte[] request, Beginning beginning) throws IOException {
        for (Socket socket : sockets) socket.getOutputStream().write(request);
        try {
            beginning.await(new DataInputStream(sockets.getFirst().getInputStream()));
        } catch (EOFException | SocketException | SSLException disconnected) {
            // either shed by the member, or the member has died and the next check fails
        }
    }
}
