package io.binnacle.prove;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.AuthRoleListRequest;
import io.binnacle.api.etcdserverpb.AuthRoleListResponse;
import io.binnacle.api.etcdserverpb.AuthUserListRequest;
import io.binnacle.api.etcdserverpb.AuthUserListResponse;
import io.binnacle.api.etcdserverpb.AuthenticateRequest;
import io.binnacle.api.etcdserverpb.AuthenticateResponse;
import io.binnacle.api.etcdserverpb.LeaseLeasesRequest;
import io.binnacle.api.etcdserverpb.LeaseLeasesResponse;
import io.binnacle.api.etcdserverpb.LeaseStatus;
import io.binnacle.api.etcdserverpb.Member;
import io.binnacle.api.etcdserverpb.MemberListRequest;
import io.binnacle.api.etcdserverpb.MemberListResponse;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.ToolRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Data stored by earlier releases opens intact, with no manual steps. */
@Execution(ExecutionMode.CONCURRENT) // not timing-sensitive
final class ReleasedDataIT {

    private static final Duration READY_MAX = Duration.ofMinutes(2);

    /** The recorded directories, one per release. */
    static List<Path> releases() throws IOException {
        try (Stream<Path> found = Files.list(Needs.shared().resolve("golden/released"))) {
            return found.filter(Files::isDirectory).sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("releases")
    void aMemberServesWhatItsReleaseStored(Path release, @TempDir Path temp) throws Exception {
        Path recorded = release.resolve("single");
        unpack(recorded, temp);
        ServerSetup setup = ServerSetup.continuing(temp, "s", "http://localhost:2380", List.of());

        try (ServerProcess server = ServerProcess.start(Needs.ourServer(), setup)) {
            assertServed(facts(recorded), setup.clientAddress());
            server.stop();
        }
    }

    /** The members find each other at their recorded ports. */
    @ParameterizedTest
    @MethodSource("releases")
    void aClusterServesWhatItsReleaseStored(Path release, @TempDir Path temp) throws Exception {
        Path recorded = release.resolve("three");
        unpack(recorded, temp);
        List<ServerProcess> servers = new ArrayList<>();
        try {
            for (int number = 0; number < 3; number++) {
                servers.add(ServerProcess.launch(Needs.ourServer(), ofThree(temp, number)));
            }
            for (ServerProcess server : servers) server.requireReady(READY_MAX);
            for (ServerProcess server : servers) {
                assertServed(facts(recorded), server.setup().clientAddress());
            }
        } finally {
            servers.forEach(ServerProcess::close);
        }
    }

    private static ServerSetup ofThree(Path data, int number) {
        String name = String.valueOf((char) ('a' + number));
        int clientPort = ServerSetup.freePort();
        int peerPort = 14_010 + number;
        List<String> identity = List.of(
                "--name=" + name,
                "--initial-advertise-peer-urls=http://127.0.0.1:" + peerPort,
                "--initial-cluster=a=http://127.0.0.1:14010,b=http://127.0.0.1:14011,c=http://127.0.0.1:14012",
                "--advertise-client-urls=http://127.0.0.1:" + clientPort);
        return new ServerSetup(data.resolve(name), ServerSetup.LOOPBACK, clientPort, peerPort, identity, List.of());
    }

    private static void unpack(Path recorded, Path to) {
        ToolRun.of(List.of("tar", "-xzSf", recorded.resolve("data.tar.gz").toString(), "-C", to.toString()))
                .output();
    }

    private static JsonNode facts(Path recorded) throws IOException {
        return new ObjectMapper().readTree(Files.readAllBytes(recorded.resolve("facts.json")));
    }

    private static void assertServed(JsonNode facts, String address) {
        try (EtcdClient client = new EtcdClient(address, token(facts, address))) {
            client.awaitReads();
            RangeResponse all = client.everything();
            assertThat(all.getHeader().getRevision())
                    .isEqualTo(facts.path("revision").asLong());
            assertThat(all.getKvsList())
                    .containsExactlyElementsOf(
                            elements(facts, "kvs").map(ReleasedDataIT::pair).toList());
            Map<Long, Long> hashes = new TreeMap<>();
            Map<Long, Long> expected = new TreeMap<>();
            facts.path("hashkv").properties().forEach(hash -> {
                long revision = Long.parseLong(hash.getKey());
                expected.put(revision, hash.getValue().asLong());
                hashes.put(
                        revision,
                        Integer.toUnsignedLong(client.hashKv(revision).orThrow().getHash()));
            });
            assertThat(hashes).isEqualTo(expected).isNotEmpty();
            assertThat(client.call(
                                    "/etcdserverpb.Lease/LeaseLeases",
                                    LeaseLeasesRequest.getDefaultInstance(),
                                    LeaseLeasesResponse.parser())
                            .orThrow()
                            .getLeasesList())
                    .extracting(LeaseStatus::getID)
                    .containsExactlyInAnyOrderElementsOf(
                            elements(facts, "leases").map(JsonNode::asLong).toList());
            assertThat(client.call(
                                    "/etcdserverpb.Auth/UserList",
                                    AuthUserListRequest.getDefaultInstance(),
                                    AuthUserListResponse.parser())
                            .orThrow()
                            .getUsersList())
                    .containsExactlyInAnyOrderElementsOf(texts(facts, "users"));
            assertThat(client.call(
                                    "/etcdserverpb.Auth/RoleList",
                                    AuthRoleListRequest.getDefaultInstance(),
                                    AuthRoleListResponse.parser())
                            .orThrow()
                            .getRolesList())
                    .containsExactlyInAnyOrderElementsOf(texts(facts, "roles"));
            assertThat(client.call(
                                    "/etcdserverpb.Cluster/MemberList",
                                    MemberListRequest.getDefaultInstance(),
                                    MemberListResponse.parser())
                            .orThrow()
                            .getMembersList())
                    .extracting(Member::getName)
                    .containsExactlyInAnyOrderElementsOf(texts(facts, "members"));
        }
    }

    /** A root token if the recorded data has users; otherwise empty. */
    private static String token(JsonNode facts, String address) {
        if (facts.path("users").isEmpty()) return "";
        // recorded test data
        AuthenticateRequest root = AuthenticateRequest.newBuilder()
                .setName("root")
                .setPassword("rootpw")
                .build();
        try (EtcdClient client = new EtcdClient(address, "")) {
            return client.call("/etcdserverpb.Auth/Authenticate", root, AuthenticateResponse.parser())
                    .orThrow()
                    .getToken();
        }
    }

    private static Stream<JsonNode> elements(JsonNode facts, String name) {
        return StreamSupport.stream(facts.path(name).spliterator(), false);
    }

    private static List<String> texts(JsonNode facts, String name) {
        return elements(facts, name).map(JsonNode::asText).toList();
    }

    private static KeyValue pair(JsonNode recorded) {
        return KeyValue.newBuilder()
                .setKey(bytes(recorded, "key"))
                .setValue(bytes(recorded, "value"))
                .setCreateRevision(recorded.path("create_revision").asLong())
                .setModRevision(recorded.path("mod_revision").asLong())
                .setVersion(recorded.path("version").asLong())
                .setLease(recorded.path("lease").asLong())
                .build();
    }

    private static ByteString bytes(JsonNode recorded, String name) {
        return ByteString.copyFrom(
                Base64.getDecoder().decode(recorded.path(name).asText()));
    }
}
