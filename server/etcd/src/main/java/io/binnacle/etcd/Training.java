package io.binnacle.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.binnacle.api.etcdserverpb.CompactionRequest;
import io.binnacle.api.etcdserverpb.Compare;
import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.api.etcdserverpb.LeaseGrantRequest;
import io.binnacle.api.etcdserverpb.LeaseKeepAliveRequest;
import io.binnacle.api.etcdserverpb.MemberListRequest;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RequestOp;
import io.binnacle.api.etcdserverpb.StatusRequest;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.api.etcdserverpb.WatchCreateRequest;
import io.binnacle.api.etcdserverpb.WatchRequest;
import io.binnacle.client.TrainingTls;
import io.binnacle.etcd.config.ServerConfig;
import io.binnacle.etcd.flags.EtcdFlags;
import io.binnacle.etcd.flags.Flags;
import io.binnacle.etcd.log.JournalSocket;
import io.binnacle.etcd.log.Logs;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.SocketFactory;

/**
 * Run by the launcher in the background to train the ahead-of-time cache (ADR 0005). Starts a single member and an
 * all-TLS cluster in their own directories on free loopback ports, sends the calls typical of a cluster's first minutes
 * over their sockets, then closes them. Runs on the main thread; exits with 0 if every call got a response and throws
 * otherwise.
 */
final class Training {
    private static final int ROUNDS = 150;
    private static final int MEMBERS = 2; // enough for an election, streams and appends between members
    private static final ByteString VALUE = ByteString.copyFrom(new byte[256]);

    private final TrainingConnection connection;

    private Training(TrainingConnection connection) {
        this.connection = connection;
    }

    /** Takes one argument: the directory to create. */
    public static void main(String[] arguments) throws Exception {
        Path directory = Path.of(arguments[0]);
        train(directory.resolve("alone"), 1, "http", List.of(), SocketFactory.getDefault());
        TrainingTls tls = TrainingTls.make(directory.resolve("tls"));
        if (tls == null) return;
        List<String> flags = new ArrayList<>();
        for (String side : List.of("", "peer-")) {
            flags.add("--" + side + "cert-file=" + tls.certificate());
            flags.add("--" + side + "key-file=" + tls.key());
            flags.add("--" + side + "trusted-ca-file=" + tls.authority());
            flags.add("--" + side + "client-cert-auth");
        }
        train(
                directory.resolve("cluster"),
                MEMBERS,
                "https",
                flags,
                tls.context().getSocketFactory());
    }

    private static void train(Path directory, int size, String scheme, List<String> flags, SocketFactory sockets)
            throws Exception {
        List<String> peers = new ArrayList<>();
        for (int number = 0; number < size; number++) peers.add(scheme + "://127.0.0.1:" + freePort());
        String cluster = IntStream.range(0, size)
                .mapToObj(number -> "m" + number + "=" + peers.get(number))
                .collect(Collectors.joining(","));
        List<Server> members = new ArrayList<>();
        try {
            for (int number = 0; number < size; number++) {
                List<String> line = new ArrayList<>(flags);
                line.addAll(List.of(
                        "--name=m" + number,
                        "--data-dir=" + directory.resolve("m" + number),
                        "--listen-client-urls=" + scheme + "://127.0.0.1:0",
                        "--advertise-client-urls=" + scheme + "://127.0.0.1:0",
                        "--listen-peer-urls=" + peers.get(number),
                        "--initial-advertise-peer-urls=" + peers.get(number),
                        "--initial-cluster=" + cluster));
                ServerConfig config = Etcd.configure(
                        Flags.parse(EtcdFlags.all(), line), Map.of(), log -> Logs.setUp(log, JournalSocket.SYSTEM));
                members.add(
                        Server.start(config, line, why -> Runtime.getRuntime().halt(1), () -> {}));
            }
            for (Server member : members) member.serveWhenReady();
            for (Server member : members) {
                InetSocketAddress address = member.clientAddress();
                try (TrainingConnection connection = TrainingConnection.open(address, sockets)) {
                    new Training(connection).drive();
                }
                for (String path : List.of("/health", "/version", "/metrics")) {
                    TrainingConnection.get(address, sockets, path);
                }
            }
        } finally {
            for (Server member : members) member.close();
        }
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private void drive() throws IOException {
        connection.open(
                "/etcdserverpb.Watch/Watch",
                WatchRequest.newBuilder()
                        .setCreateRequest(WatchCreateRequest.newBuilder()
                                .setKey(key(0))
                                .setRangeEnd(ByteString.copyFromUtf8("z")))
                        .build()
                        .toByteArray());
        long lease = 4711;
        unary(
                "Lease/LeaseGrant",
                LeaseGrantRequest.newBuilder().setTTL(600).setID(lease).build());
        connection.open(
                "/etcdserverpb.Lease/LeaseKeepAlive",
                LeaseKeepAliveRequest.newBuilder().setID(lease).build().toByteArray());
        for (int i = 0; i < ROUNDS; i++) {
            unary(
                    "KV/Put",
                    PutRequest.newBuilder()
                            .setKey(key(i))
                            .setValue(VALUE)
                            .setLease(i % 10 == 0 ? lease : 0)
                            .build());
            unary(
                    "KV/Range",
                    RangeRequest.newBuilder()
                            .setKey(key(i))
                            .setSerializable(i % 2 == 0)
                            .build());
            unary("KV/Txn", guardedUpdate(i));
        }
        unary(
                "KV/Range",
                RangeRequest.newBuilder()
                        .setKey(key(0))
                        .setRangeEnd(ByteString.copyFromUtf8("z"))
                        .setLimit(50)
                        .build());
        unary(
                "KV/DeleteRange",
                DeleteRangeRequest.newBuilder().setKey(key(1)).setPrevKv(true).build());
        unary("KV/Compact", CompactionRequest.newBuilder().setRevision(ROUNDS).build());
        unary("Maintenance/Status", StatusRequest.getDefaultInstance());
        unary("Cluster/MemberList", MemberListRequest.getDefaultInstance());
    }

    /** The transaction a Kubernetes control plane uses for writes. */
    private static TxnRequest guardedUpdate(int i) {
        return TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder()
                        .setKey(key(i))
                        .setTarget(Compare.CompareTarget.MOD)
                        .setModRevision(i))
                .addSuccess(RequestOp.newBuilder()
                        .setRequestPut(PutRequest.newBuilder().setKey(key(i)).setValue(VALUE)))
                .addFailure(RequestOp.newBuilder()
                        .setRequestRange(RangeRequest.newBuilder().setKey(key(i))))
                .build();
    }

    private void unary(String method, MessageLite request) throws IOException {
        connection.call("/etcdserverpb." + method, request.toByteArray());
    }

    private static ByteString key(int i) {
        return ByteString.copyFromUtf8(String.format(Locale.ROOT, "/registry/pods/default/training-%03d", i));
    }
}
