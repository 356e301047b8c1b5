package io.binnacle.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.backend.BackendConfig;
import io.binnacle.backend.BoltBackend;
import io.binnacle.backend.Bucket;
import io.binnacle.base.Bytes;
import io.binnacle.base.Ports;
import io.binnacle.io.SystemClock;
import io.binnacle.io.SystemDisk;
import io.binnacle.server.boot.EmbeddedMember;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The member can serve, and restart with, anything a client may store. Other members' URLs use invalid ports here, so
 * nothing is dialed.
 */
@Timeout(180)
class StoredExtremesTest {

    private static final String LONGEST = "k".repeat(32_768);

    private final Path directory;
    private final int clientPort;
    private final int peerPort;

    StoredExtremesTest(@TempDir Path directory) throws Exception {
        this.directory = directory;
        this.clientPort = Ports.reserve();
        this.peerPort = Ports.reserve();
    }

    private EmbeddedMember start() throws Exception {
        return MemberUnderTest.start(directory, peerPort, clientPort);
    }

    private JsonNode ask(String path, String body) throws Exception {
        return MemberUnderTest.ask(clientPort, path, body);
    }

    private void done(String path, String body) throws Exception {
        assertThat(ask(path, body).has("header"))
                .as(path + " " + body.substring(0, Math.min(200, body.length())))
                .isTrue();
    }

    private void refused(String path, String body, String message) throws Exception {
        assertThat(ask(path, body).path("message").asText()).as(path).isEqualTo(message);
    }

    @Test
    void extremesOfEveryKindAreServedBeforeAndAfterAStart() throws Exception {
        String learner;
        EmbeddedMember member = start();
        try (member) {
            refused("auth/role/add", "{\"name\":\"" + LONGEST + "k\"}", "etcdserver: request is too large");
            refused(
                    "auth/user/add",
                    "{\"name\":\"" + LONGEST + "k\",\"options\":{\"no_password\":true}}",
                    "etcdserver: request is too large");
            done("auth/role/add", "{\"name\":\"" + LONGEST + "\"}");
            done(
                    "auth/role/grant",
                    "{\"name\":\"" + LONGEST + "\",\"perm\":{\"permType\":9,\"key\":\"AA==\",\"range_end\":\"AA==\"}}");
            done("auth/user/add", "{\"name\":\"\\u0000\\n\\ud83d\\ude00 /\",\"options\":{\"no_password\":true}}");
            done("auth/user/add", "{\"name\":\"u\",\"password\":\"p\"}");
            done("auth/user/changepw", "{\"name\":\"u\",\"hashedPassword\":\"/w==\"}");
            done("lease/grant", "{\"ID\":\"-9223372036854775808\",\"TTL\":\"9000000000\"}");
            done("lease/grant", "{\"ID\":\"9223372036854775807\",\"TTL\":\"-9223372036854775808\"}");
            done("kv/put", "{\"key\":\"/w==\",\"value\":\"\",\"lease\":\"-9223372036854775808\"}");
            done("maintenance/alarm", "{\"action\":\"ACTIVATE\",\"memberID\":\"18446744073709551615\",\"alarm\":77}");
            String self = ask("cluster/member/list", "{}").at("/members/0/ID").asText();
            done(
                    "cluster/member/update",
                    "{\"ID\":\"" + self + "\",\"peerURLs\":[\"\",\"\\u0000\",\"http://:1/%zz\"]}");
            refused(
                    "cluster/member/add",
                    "{\"peerURLs\":[\"http://:1/%zz\"]}",
                    "etcdserver: given member URLs are invalid");
            learner = ask(
                            "cluster/member/add",
                            "{\"isLearner\":true,\"peerURLs\":[\"http://127.0.0.1:66000\",\"https://\\u00e9:65536\","
                                    + "\"http://u:p@[::1%25x]:99999999999999999999\",\"unix:///%00\"]}")
                    .at("/member/ID")
                    .asText();
            done("kv/put", "{\"key\":\"YQ==\"}");
        }
        EmbeddedMember restarted = start();
        try (restarted) {
            assertThat(ask("auth/role/list", "{}").get("roles").get(0).asText()).isEqualTo(LONGEST);
            assertThat(ask("lease/leases", "{}").get("leases")).hasSize(2);
            assertThat(ask("maintenance/alarm", "{}").get("alarms")).hasSize(1);
            done("cluster/member/remove", "{\"ID\":\"" + learner + "\"}");
            done("kv/put", "{\"key\":\"YQ==\"}");
        }
    }

    @Test
    void recordsOfOtherReleasesAreLivedWith() throws Exception {
        start().close();
        // etcd 3.6 accepts invalid UTF-8
        write(Bucket.AUTH_USERS, new byte[] {'u', -2}, new byte[] {10, 2, 'u', -2, 26, 2, 'r', -1});
        write(Bucket.ALARM, new byte[] {8, 5, 16, 77, 32, 1}, new byte[0]);
        write(Bucket.LEASE, new byte[] {0, 0, 0, 0, 0, 0, 0, 7}, new byte[] {
            8, 7, 16, -1, -1, -1, -1, -1, -1, -1, -1, 127, 24, 1, 80, 1
        });
        write(Bucket.META, new byte[] {-1}, new byte[] {-1});
        write(
                Bucket.MEMBERS,
                new byte[] {'5'},
                text("{\"id\":5,\"peerURLs\":[\"::\",\"\"],\"isLearner\":true,\"x\":[{}]}"));
        write(Bucket.CLUSTER, text("downgrade"), text("{\"target-version\":\"x\",\"y\":1}"));

        EmbeddedMember member = start();
        try (member) {
            assertThat(ask("auth/user/list", "{}").get("users")).hasSize(1);
            assertThat(ask("cluster/member/list", "{}").get("members")).hasSize(2);
            assertThat(ask("lease/timetolive", "{\"ID\":\"7\"}")
                            .get("grantedTTL")
                            .asText())
                    .isEqualTo(Long.toString(Long.MAX_VALUE));
            done("kv/put", "{\"key\":\"YQ==\"}");
        }
    }

    private static byte[] text(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private void write(Bucket bucket, byte[] key, byte[] value) throws Exception {
        BackendConfig config = BackendConfig.defaults(() -> {}, () -> {}, Assertions::fail);
        try (BoltBackend database = BoltBackend.open(
                new SystemDisk(), directory.resolve("member/snap/db"), config, new SystemClock(), () -> {})) {
            database.put(bucket, Bytes.of(key), Bytes.of(value));
            database.maintained();
            database.committer().onClose();
        }
    }
}
