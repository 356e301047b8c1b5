package io.binnacle.prove.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.binnacle.api.etcdserverpb.AlarmRequest;
import io.binnacle.api.etcdserverpb.AuthEnableRequest;
import io.binnacle.api.etcdserverpb.AuthRoleAddRequest;
import io.binnacle.api.etcdserverpb.AuthUserAddRequest;
import io.binnacle.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.binnacle.api.etcdserverpb.AuthenticateRequest;
import io.binnacle.api.etcdserverpb.AuthenticateResponse;
import io.binnacle.api.etcdserverpb.DowngradeRequest.DowngradeAction;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.kv.RaftRequest;
import io.binnacle.api.kv.RequestHeader;
import io.binnacle.api.raftpb.Entry;
import io.binnacle.api.v3lockpb.LockRequest;
import io.binnacle.base.Bytes;
import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.io.SystemDisk;
import io.binnacle.prove.Needs;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.client.Methods;
import io.binnacle.prove.process.CertificateFolder;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.ToolRun;
import io.binnacle.prove.wire.OpenCall;
import io.binnacle.prove.wire.Outcome;
import io.binnacle.prove.wire.RawCalls;
import io.binnacle.wal.WalReading;
import io.grpc.TlsChannelCredentials;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With {@code --client-cert-auth}, each log entry names its caller's certificate, even while authentication is off. */
@LongTest
@Covers(seconds = 10, paths = "admission/Identities")
final class CertificateNameIT {

    private static final Duration CALL_MAX = Duration.ofSeconds(30);
    private static final int QUOTA_BYTES = 1 << 20;

    /** Each entry's kind, key, user and auth revision. */
    private static final List<String> HEADERS = List.of(
            "CLUSTER_MEMBER_ATTR_SET '' 0",
            "CLUSTER_VERSION_SET '' 0",
            "PUT named 'root' 1",
            "PUT ignored-token 'root' 1",
            "PUT nameless '' 1",
            "PUT as-gateway '' 0",
            "PUT json '' 0",
            "DELETE_RANGE 'root' 1",
            "COMPACTION 'root' 1",
            "LEASE_GRANT 'root' 1",
            "TXN 'root' 1",
            "LEASE_REVOKE 'root' 1",
            "ALARM 'root' 1",
            "AUTH_USER_ADD 'root' 1",
            "AUTH_USER_ADD 'root' 2",
            "AUTH_ROLE_ADD 'root' 3",
            "AUTH_USER_GRANT_ROLE 'root' 4",
            "AUTH_USER_GRANT_ROLE 'root' 5",
            "AUTH_ENABLE 'root' 6",
            "PUT overtaken 'root' 6",
            "AUTHENTICATE '' 0",
            "PUT token 'ann' 6",
            "DOWNGRADE_INFO_SET 'root' 6",
            "ALARM 'root' 6");

    private final Path temp;
    private final CertificateFolder certificates;

    CertificateNameIT(@TempDir Path temp) throws Exception {
        this.temp = temp;
        certificates = new CertificateFolder(temp.resolve("certificates"));
        certificates.addAuthority("ca", "ca");
        certificates.add("server", "server", List.of("127.0.0.1"), CertificateFolder.BOTH, "ca");
        certificates.add("root", "root", List.of(), CertificateFolder.CLIENT, "ca");
        certificates.add("nameless", "", List.of(), CertificateFolder.CLIENT, "ca");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ours", "3.7"})
    void entriesNameTheirCallers(String kind) throws Exception {
        assertThat(headers(Needs.server(kind))).containsExactlyInAnyOrderElementsOf(HEADERS);
    }

    private Set<String> headers(ServerCommand command) throws Exception {
        ServerSetup setup = certificates.member(temp.resolve("data"), "server");
        List<String> flags = List.of("--quota-backend-bytes=" + QUOTA_BYTES, "--bcrypt-cost=4");
        try (ServerProcess server = ServerProcess.start(command, setup.plus(flags));
                RawCalls root = client(setup, "root");
                RawCalls nameless = client(setup, "nameless")) {
            server.log().await("set initial cluster version", CALL_MAX);
            call(root, put("named"));
            call(root, put("ignored-token"), Map.of("token", "invalid"));
            call(nameless, put("nameless"));
            call(root, put("as-gateway"), Map.of("grpcgateway-accept", "*/*"));
            putJson(setup);
            writeOtherKinds(root);
            enableAuthAheadOfWrites(root);
            writeWithAuth(root);
            server.kill();
        }
        return headersIn(setup.dataDir().resolve("member/wal"));
    }

    private void putJson(ServerSetup setup) {
        ToolRun.of(
                        List.of("curl", "-sSf", "-d", "{\"key\":\"anNvbg==\"}"),
                        "--cacert",
                        certificates.file("ca.crt").toString(),
                        "--cert",
                        certificates.file("root.crt").toString(),
                        "--key",
                        certificates.file("root.key").toString(),
                        "https://" + setup.clientAddress() + "/v3/kv/put")
                .output();
    }

    private static void writeOtherKinds(RawCalls root) {
        call(root, Kv.delete("named"));
        call(root, Kv.compact(2));
        call(root, Kv.grant(7, 600));
        call(root, LockRequest.newBuilder().setName(Kv.bytes("lock")).setLease(7));
        call(root, Kv.revoke(7));
        call(root, AlarmRequest.newBuilder());
    }

    /** The puts arrive while authentication is still off, and most are applied once it is on. */
    private static void enableAuthAheadOfWrites(RawCalls root) {
        List<String> users = List.of("root", "ann");
        for (String user : users) {
            call(root, AuthUserAddRequest.newBuilder().setName(user).setPassword("p"));
        }
        call(root, AuthRoleAddRequest.newBuilder().setName("root"));
        for (String user : users) {
            var grant = AuthUserGrantRoleRequest.newBuilder().setUser(user).setRole("root");
            call(root, grant);
        }
        List<OpenCall> calls = new ArrayList<>();
        calls.add(start(root, AuthEnableRequest.newBuilder(), Map.of()));
        while (calls.size() < 50) calls.add(start(root, put("overtaken"), Map.of()));
        calls.forEach(CertificateNameIT::answer);
    }

    private static void writeWithAuth(RawCalls root) throws IOException {
        var login = AuthenticateRequest.newBuilder().setName("ann").setPassword("p");
        String token = AuthenticateResponse.parseFrom(call(root, login)).getToken();
        call(root, put("token"), Map.of("token", token));
        call(root, Kv.downgrade(DowngradeAction.ENABLE, "3.6"));
        OpenCall tooLarge = start(root, Kv.put("large", "v".repeat(QUOTA_BYTES)), Map.of());
        assertThat(RawCalls.answer(tooLarge, CALL_MAX).toString()).contains("database space exceeded");
    }

    private static Set<String> headersIn(Path wal) throws IOException {
        SystemDisk disk = new SystemDisk();
        Set<String> headers = new TreeSet<>();
        for (Entry entry : WalReading.readOnly(
                        disk, wal, WalReading.validSnapshots(disk, wal).getFirst())
                .entries()) {
            Bytes data = entry.data();
            if (entry.type() != 0 || data == null || data.isEmpty()) continue;
            RaftRequest request = RaftRequest.decode(data);
            RequestHeader header = request.header();
            if (header == null) continue;
            byte[] body = request.request().toByteArray();
            boolean isPut = request.kind() == RaftRequest.Kind.PUT;
            String key = isPut ? " " + PutRequest.parseFrom(body).getKey().toStringUtf8() : "";
            headers.add(request.kind() + key + " '" + header.username() + "' " + header.authRevision());
        }
        return headers;
    }

    private RawCalls client(ServerSetup setup, String name) throws IOException {
        return new RawCalls(
                setup.clientAddress(),
                true,
                TlsChannelCredentials.newBuilder()
                        .trustManager(certificates.file("ca.crt").toFile())
                        .keyManager(
                                certificates.file(name + ".crt").toFile(),
                                certificates.file(name + ".key").toFile())
                        .build());
    }

    private static PutRequest.Builder put(String key) {
        return Kv.put(key, "v");
    }

    private static byte[] call(RawCalls client, Message.Builder request) {
        return call(client, request, Map.of());
    }

    private static byte[] call(RawCalls client, Message.Builder request, Map<String, String> metadata) {
        return answer(start(client, request, metadata));
    }

    private static OpenCall start(RawCalls client, Message.Builder request, Map<String, String> metadata) {
        return client.start(Methods.path(request), request.build().toByteArray(), metadata, CALL_MAX);
    }

    private static byte[] answer(OpenCall call) {
        Outcome outcome = RawCalls.answer(call, CALL_MAX);
        if (outcome instanceof Outcome.Message(byte[] bytes)) return bytes;
        throw new AssertionError(outcome);
    }
}
