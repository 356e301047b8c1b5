package io.binnacle.prove.limits;

import static io.binnacle.prove.limits.RawRequests.awaitHeaders;
import static io.binnacle.prove.limits.RawRequests.connect;
import static io.binnacle.prove.limits.RawRequests.get;
import static io.binnacle.prove.limits.RawRequests.http1;
import static io.binnacle.prove.limits.RawRequests.http2;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.MemberAddRequest;
import io.binnacle.api.etcdserverpb.MemberAddResponse;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RequestOp;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.api.etcdserverpb.WatchRequest;
import io.binnacle.base.LongTest;
import io.binnacle.prove.Needs;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.limits.RawRequests.Read;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.wire.OpenCall;
import io.binnacle.prove.wire.Outcome;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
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
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A member survives clients that ask, all at once, for more data than fits in its heap and are slow to read it. It may
 * disconnect them, but must keep serving everybody else. The same holds for clients that open more than it has room
 * for.
 */
@LongTest
final class SmallHeapIT {
    private static final int KEYS = 6;
    private static final int VALUE_BYTES = 1_400_000;
    private static final int REQUESTS = 100;

    private static final RangeRequest ONE = Kv.get("k0").build();
    private static final RangeRequest ALL =
            ONE.toBuilder().setRangeEnd(ByteString.copyFromUtf8("l")).build();
    private static final Read WATCH = Read.grpc("watch", "Watch/Watch", WatchRequest.newBuilder());

    private static List<Read> reads() {
        RangeRequest sorted =
                ALL.toBuilder().setSortOrder(RangeRequest.SortOrder.DESCEND).build();
        RequestOp range = RequestOp.newBuilder().setRequestRange(ALL).build();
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
                Read.grpc(
                        "transaction",
                        "KV/Txn",
                        TxnRequest.newBuilder().addSuccess(range).addSuccess(range)),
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
        try (ServerProcess member = ServerProcess.start(smallHeap(), setup);
                EtcdClient client = new EtcdClient(setup.clientAddress(), "")) {
            client.awaitReads();
            // More than the heap in total, so the in-memory log is at its limit as well.
            for (int at = 0; at < REQUESTS; at++) put(client, "k" + at % KEYS, VALUE_BYTES);
            for (Read read : reads()) {
                boolean json = read.type().endsWith("json"); // served over HTTP/2 only with TLS
                Socket shared = json ? secured(connect(tlsPort)) : connect(setup.clientPort());
                ask(
                        List.of(shared),
                        http2(read, REQUESTS),
                        in -> awaitHeaders(in, 1),
                        () -> assertServes(member, client, read.name() + " on one connection"));

                List<Socket> many = new ArrayList<>();
                while (many.size() < REQUESTS) many.add(connect(setup.clientPort()));
                ask(
                        many,
                        json ? http1(read) : http2(read, 1),
                        json ? RawRequests::awaitStatusLine : in -> awaitHeaders(in, 1),
                        () -> assertServes(member, client, read.name() + " on many connections"));
            }
            assertThat(client.range(ALL).orThrow().getKvsList())
                    .hasSize(KEYS)
                    .allMatch(pair -> pair.getValue().size() == VALUE_BYTES);
        }
    }

    @Test
    void aMemberSurvivesLargeWritesThatWaitForAQuorum(@TempDir Path temp) throws Exception {
        ServerSetup setup = ServerSetup.recorded(temp, List.of());
        PutRequest large = Kv.putZeros("k0", VALUE_BYTES).build();
        MemberAddRequest absentVoter = MemberAddRequest.newBuilder()
                .addPeerURLs("http://127.0.0.1:" + ServerSetup.freePort())
                .build();
        try (ServerProcess member = ServerProcess.start(smallHeap(), setup);
                EtcdClient client = new EtcdClient(setup.clientAddress(), "");
                ExecutorService threads = Executors.newFixedThreadPool(REQUESTS)) {
            client.awaitReads();
            client.call(absentVoter, MemberAddResponse.parser()).orThrow();
            Callable<String> write = () -> {
                try (EtcdClient own = new EtcdClient(setup.clientAddress(), "")) {
                    return own.put(large).toString();
                }
            };

            List<Future<String>> answers = threads.invokeAll(Collections.nCopies(2 * REQUESTS, write));

            assertThat(member.exit()).as(member.log().tail(3)).isNull();
            assertThat(answers)
                    .extracting(Future::resultNow)
                    .as("they wait in their clients, and end as on etcd")
                    .allMatch(answer -> answer.contains("request timed out") || answer.contains("deadline exceeded"));
            client.status().orThrow();
        }
    }

    @Test
    void aMemberSurvivesJsonRequestsThatNeverEnd(@TempDir Path temp) throws Exception {
        ServerSetup setup = ServerSetup.recorded(temp, List.of());
        byte[] request = http1(Read.json("unfinished", "{\"key\":\"" + "A".repeat(VALUE_BYTES)));
        List<Socket> sockets = new ArrayList<>();
        try (ServerProcess member = ServerProcess.start(smallHeap(), setup);
                EtcdClient client = new EtcdClient(setup.clientAddress(), "")) {
            client.awaitReads();
            while (sockets.size() < 2 * REQUESTS) {
                try {
                    sockets.add(connect(setup.clientPort()));
                    sockets.getLast().setSendBufferSize(64 << 10); // so that the write waits for the member to read
                    sockets.getLast().getOutputStream().write(request, 0, request.length - 1);
                } catch (SocketException disconnected) {
                    assertServes(member, client, "after it closed a connection");
                }
            }

            assertServes(member, client, "unfinished JSON requests");
        } finally {
            for (Socket socket : sockets) socket.close();
        }
    }

    @Test
    @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aMemberSurvivesMoreStreamsAndConnectionsThanItHasRoomFor(@TempDir Path temp) throws Exception {
        int metricsPort = ServerSetup.freePort();
        ServerSetup setup = ServerSetup.recorded(
                temp, List.of("--listen-metrics-urls=http://127.0.0.1:" + metricsPort, "--snapshot-count=5"));
        ServerCommand command = smallHeap().under("sh", "-c", "ulimit -n 400 && exec \"$@\"", "sh");
        List<Socket> sockets = new ArrayList<>();
        try (ServerProcess member = ServerProcess.start(command, setup);
                EtcdClient client = new EtcdClient(setup.clientAddress(), "")) {
            client.awaitReads();
            Socket watches = connect(setup.clientPort());
            sockets.add(watches);
            watches.getOutputStream().write(http2(WATCH, 8_000));
            for (int count = 0; count < 400; count++) sockets.add(connect(setup.clientPort()));
            for (int count = 0; count < 60; count++) sockets.add(connect(setup.peerPort()));
            for (int count = 0; count < 12; count++) sockets.add(connect(metricsPort));

            for (String limit :
                    List.of("call_bytes", "client_connections", "peer_connections", "metrics_connections")) {
                while (!reached(metricsPort, limit)) assertServes(member, client, limit);
            }
            for (int count = 0; count < 20; count++) assertServes(member, client, "snapshots need new files");
            assertThat(get(setup.peerPort(), "/version")).contains("etcdserver");
            for (Socket socket : sockets) socket.close();
            assertThat(get(setup.clientPort(), "/health")).contains("true");
            assertThat(member.log().lines())
                    .filteredOn(line -> line.contains("too many client connections"))
                    .hasSize(1);
        } finally {
            for (Socket socket : sockets) socket.close();
        }
    }

    @Test
    @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aMemberSurvivesClientsThatReachEveryLimitAtOnce(@TempDir Path temp) throws Exception {
        int metricsPort = ServerSetup.freePort();
        ServerSetup setup =
                ServerSetup.recorded(temp, List.of("--listen-metrics-urls=http://127.0.0.1:" + metricsPort));
        List<Socket> sockets = new ArrayList<>();
        try (ServerProcess member = ServerProcess.start(smallHeap(), setup);
                EtcdClient client = new EtcdClient(setup.clientAddress(), "")) {
            client.awaitReads();
            OpenCall watchers = client.open(WATCH.path());
            for (int count = 0; !reached(metricsPort, "watcher_bytes"); count++) {
                watchers.send(Kv.creation(Kv.watch(count + "k".repeat(400_000))));
                assertThat(watchers.receive(Duration.ofMinutes(1))).isInstanceOf(Outcome.Message.class);
            }
            for (int count = 0; count < 6; count++) send(sockets, setup.clientPort(), http2(WATCH, 4_000));
            byte[] body = http1(Read.json("unfinished", "{\"key\":\"" + "A".repeat(VALUE_BYTES)));
            for (int count = 0; count < 30; count++) {
                send(sockets, setup.clientPort(), Arrays.copyOf(body, body.length - 1));
            }
            while (!reached(metricsPort, "client_connections")) {
                for (int count = 0; count < 100; count++) send(sockets, setup.clientPort(), http2(WATCH, 3));
            }
            while (!reached(metricsPort, "call_bytes")) assertServes(member, client, "calls");

            for (int count = 0; count < 200; count++) put(client, "k" + count % KEYS, 300_000);

            assertServes(member, client, "every limit");
        } finally {
            for (Socket socket : sockets) socket.close();
        }
    }

    /** Sends on a new connection, which the member may close to free memory. */
    private static void send(List<Socket> sockets, int port, byte[] request) throws IOException {
        sockets.add(connect(port));
        try {
            sockets.getLast().getOutputStream().write(request);
        } catch (SocketException disconnected) {
            sockets.removeLast().close();
        }
    }

    private static boolean reached(int metricsPort, String limit) throws IOException {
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
        client.put(Kv.putZeros(key, valueBytes).build()).orThrow();
    }

    /** Reads just enough to know that the member has started to answer. */
    private interface Beginning {
        void await(DataInputStream in) throws IOException;
    }

    private static void assertServes(ServerProcess member, EtcdClient bystander, String load) {
        assertThatCode(() -> put(bystander, "alive", 1))
                .as(() -> load + "\n" + member.log().tail(3))
                .doesNotThrowAnyException();
    }

    private static Socket secured(Socket plain) throws IOException, GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
        SSLSocket socket =
                (SSLSocket) context.getSocketFactory().createSocket(plain, "localhost", plain.getPort(), true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {"h2"});
        socket.setSSLParameters(parameters);
        return socket;
    }

    /**
     * Sends the request on every socket, and runs the check once the first response has begun. Nobody reads it, so most
     * of the others wait for room. Then closes the sockets.
     */
    private static void ask(List<Socket> sockets, byte[] request, Beginning beginning, Runnable check)
            throws IOException {
        try {
            for (Socket socket : sockets) socket.getOutputStream().write(request);
            try {
                beginning.await(new DataInputStream(sockets.getFirst().getInputStream()));
            } catch (EOFException | SocketException | SSLException disconnected) {
                // either shed by the member, or the member has died and the check fails
            }
            check.run();
        } finally {
            for (Socket socket : sockets) socket.close();
        }
    }
}
