package io.binnacle.prove;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.binnacle.api.etcdserverpb.MemberAddRequest;
import io.binnacle.api.etcdserverpb.MemberAddResponse;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RequestOp;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.base.Bytes;
import io.binnacle.base.LongTest;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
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
    private static final int WAIT_MILLIS_MAX = 120_000;

    // HTTP/2 frame types and flags.
    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int RST_STREAM = 3;
    private static final int SETTINGS = 4;
    private static final int END_STREAM = 1;
    private static final int END_HEADERS = 4;

    private static final RangeRequest ONE =
            RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("k0")).build();
    private static final RangeRequest ALL =
            ONE.toBuilder().setRangeEnd(ByteString.copyFromUtf8("l")).build();

    private record Read(String name, String path, String type, Bytes body) {
        static Read grpc(String name, String method, MessageLite.Builder request) {
            byte[] message = request.build().toByteArray();
            ByteBuffer body = ByteBuffer.allocate(5 + message.length)
                    .put((byte) 0)
                    .putInt(message.length)
                    .put(message);
            return new Read(name, "/etcdserverpb.KV/" + method, "application/grpc", Bytes.of(body.array()));
        }

        static Read json(String name, String request) {
            return new Read(name, "/v3/kv/range", "application/json", Bytes.utf8(request));
        }
    }

    private static List<Read> reads() {
        RangeRequest sorted =
                ALL.toBuilder().setSortOrder(RangeRequest.SortOrder.DESCEND).build();
        RequestOp range = RequestOp.newBuilder().setRequestRange(ALL).build();
        return List.of(
                Read.grpc("range", "Range", ALL.toBuilder()),
                Read.grpc("one key", "Range", ONE.toBuilder()),
                Read.grpc("sorted by key", "Range", sorted.toBuilder()),
                Read.grpc(
                        "sorted by value",
                        "Range",
                        sorted.toBuilder()
                                .setSortTarget(RangeRequest.SortTarget.VALUE)
                                .setLimit(2)),
                Read.grpc(
                        "transaction",
                        "Txn",
                        TxnRequest.newBuilder().addSuccess(range).addSuccess(range)),
                Read.grpc("range stream", "RangeStream", ALL.toBuilder()),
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
                        in -> awaitHeaders(in, REQUESTS),
                        () -> assertServes(member, client, read.name() + " on one connection"));

                List<Socket> many = new ArrayList<>();
                while (many.size() < REQUESTS) many.add(connect(setup.clientPort()));
                ask(
                        many,
                        json ? http1(read) : http2(read, 1),
                        json ? SmallHeapIT::awaitStatusLine : in -> awaitHeaders(in, 1),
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
        PutRequest large = PutRequest.newBuilder()
                .setKey(ONE.getKey())
                .setValue(ByteString.copyFrom(new byte[VALUE_BYTES]))
                .build();
        MemberAddRequest absentVoter = MemberAddRequest.newBuilder()
                .addPeerURLs("http://127.0.0.1:" + ServerSetup.freePort())
                .build();
        try (ServerProcess member = ServerProcess.start(smallHeap(), setup);
                EtcdClient client = new EtcdClient(setup.clientAddress(), "");
                ExecutorService threads = Executors.newFixedThreadPool(REQUESTS)) {
            client.awaitReads();
            client.call("/etcdserverpb.Cluster/MemberAdd", absentVoter, MemberAddResponse.parser())
                    .orThrow();
            Callable<String> write = () -> {
                try (EtcdClient own = new EtcdClient(setup.clientAddress(), "")) {
                    return own.put(large).toString();
                }
            };

            List<Future<String>> answers = threads.invokeAll(Collections.nCopies(2 * REQUESTS, write));

            assertThat(member.exit()).as(member.log().tail(3)).isNull();
            assertThat(answers).anyMatch(answer -> answer.resultNow().contains("too many requests"));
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
            Read watch = new Read("watch", "/etcdserverpb.Watch/Watch", "application/grpc", Bytes.of(new byte[5]));
            watches.getOutputStream().write(http2(watch, 8_000));
            for (int count = 0; count < 400; count++) sockets.add(connect(setup.clientPort()));
            for (int count = 0; count < 60; count++) sockets.add(connect(setup.peerPort()));
            for (int count = 0; count < 12; count++) sockets.add(connect(metricsPort));

            for (String limit :
                    List.of("call_bytes", "client_connections", "peer_connections", "metrics_connections")) {
                String never = "binnacle_limit_reached_total{limit=\"" + limit + "\"} 0";
                while (get(metricsPort, "/metrics").contains(never)) assertServes(member, client, limit);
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

    private static String get(int port, String path) throws IOException {
        try (Socket socket = connect(port)) {
            socket.getOutputStream().write(ascii("GET " + path + " HTTP/1.0\r\nHost: localhost\r\n\r\n"));
            String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(answer).contains(" 200 OK");
            return answer;
        }
    }

    private static ServerCommand smallHeap() {
        return Needs.ourServer()
                .under(
                        "env",
                        "BINNACLE_AOT=off",
                        "BINNACLE_JAVA_OPTS=-Xmx128m -XX:ActiveProcessorCount=2 -XX:TieredStopAtLevel=1");
    }

    private static void put(EtcdClient client, String key, int valueBytes) {
        client.put(PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .setValue(ByteString.copyFrom(new byte[valueBytes]))
                        .build())
                .orThrow();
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

    private static Socket connect(int port) throws IOException {
        Socket socket = new Socket();
        socket.setReceiveBufferSize(16 << 10);
        socket.setSoTimeout(WAIT_MILLIS_MAX);
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        return socket;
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

    /** Sends the request on every socket, runs the check while the responses are unread, then closes the sockets. */
    private static void ask(List<Socket> sockets, byte[] request, Beginning beginning, Runnable check)
            throws IOException {
        try {
            for (Socket socket : sockets) socket.getOutputStream().write(request);
            for (Socket socket : sockets) {
                try {
                    beginning.await(new DataInputStream(socket.getInputStream()));
                } catch (EOFException | SocketException | SSLException disconnected) {
                    // either shed by the member, or the member has died and the check fails
                }
            }
            check.run();
        } finally {
            for (Socket socket : sockets) socket.close();
        }
    }

    private static void awaitStatusLine(DataInputStream in) throws IOException {
        byte[] status = new byte[12];
        in.readFully(status);
        assertThat(status).isEqualTo(ascii("HTTP/1.1 200"));
    }

    /** Never opens the flow control window, so the responses stay with the member. */
    private static void awaitHeaders(DataInputStream in, int streams) throws IOException {
        Set<Integer> answered = new HashSet<>();
        while (answered.size() < streams) {
            int lengthAndType = in.readInt();
            int flags = in.readByte();
            int stream = in.readInt();
            in.skipNBytes(lengthAndType >>> 8);
            int type = lengthAndType & 0xff;
            if (type == HEADERS) {
                assertThat(flags & END_STREAM).as("a response without data").isZero();
            }
            if (type == HEADERS || type == RST_STREAM) answered.add(stream);
        }
    }

    private static byte[] http1(Read read) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(ascii("POST " + read.path() + " HTTP/1.1\r\nHost: localhost\r\n"));
        out.writeBytes(ascii("Content-Length: " + read.body().length() + "\r\n\r\n"));
        out.writeBytes(read.body().toByteArray());
        return out.toByteArray();
    }

    private static byte[] http2(Read read, int streams) {
        ByteArrayOutputStream fields = new ByteArrayOutputStream();
        field(fields, ":method", "POST");
        field(fields, ":scheme", "http");
        field(fields, ":authority", "localhost");
        field(fields, ":path", read.path());
        field(fields, "content-type", read.type());
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(ascii("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"));
        frame(out, SETTINGS, 0, 0, new byte[0]);
        for (int stream = 1; stream < 2 * streams; stream += 2) {
            frame(out, HEADERS, END_HEADERS, stream, fields.toByteArray());
            frame(out, DATA, END_STREAM, stream, read.body().toByteArray());
        }
        return out.toByteArray();
    }

    /** Writes an HPACK literal with a short name and value. */
    private static void field(ByteArrayOutputStream out, String name, String value) {
        out.writeBytes(ascii("\0" + (char) name.length() + name + (char) value.length() + value));
    }

    private static void frame(ByteArrayOutputStream out, int type, int flags, int stream, byte[] payload) {
        out.writeBytes(ByteBuffer.allocate(9)
                .putInt((payload.length << 8) | type)
                .put((byte) flags)
                .putInt(stream)
                .array());
        out.writeBytes(payload);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
