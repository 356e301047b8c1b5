package io.binnacle.prove.stored;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.LeaseStatus;
import io.binnacle.api.etcdserverpb.Member;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.archive.Archive;
import io.binnacle.archive.catalog.BranchSettings;
import io.binnacle.archive.catalog.Setting;
import io.binnacle.base.SharedFolder;
import io.binnacle.etcdbrctl.Etcdbrctl;
import io.binnacle.etcdutl.Etcdutl;
import io.binnacle.objects.FolderStore;
import io.binnacle.prove.Needs;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.cluster.Cluster;
import io.binnacle.prove.cluster.Node;
import io.binnacle.prove.process.InProcessTool;
import io.binnacle.prove.process.Repository;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.Texts;
import io.binnacle.prove.process.ToolRun;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Data stored by earlier releases opens intact, with no manual steps. */
@Execution(ExecutionMode.CONCURRENT) // not timing-sensitive
final class ReleasedDataIT {

    private static final Duration READY_MAX = Duration.ofMinutes(2);
    private static final Path RECORDED = Repository.root().resolve("proof/releases/recorded");

    /** This part of every release that has it. */
    private static List<Path> recorded(String part) throws IOException {
        try (Stream<Path> releases = Files.list(RECORDED)) {
            return releases.map(release -> release.resolve(part))
                    .filter(Files::isDirectory)
                    .sorted()
                    .toList();
        }
    }

    @Test
    void theRepositoryHasAllThatTheReleasesStoredUnchanged() throws IOException {
        Path originals = SharedFolder.file("golden/released");
        try (Stream<Path> all = Files.walk(originals)) {
            assertThat(all.filter(file -> Files.isRegularFile(file) && !originals.equals(file.getParent())))
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(RECORDED.resolve(originals.relativize(file)))
                            .hasSameBinaryContentAs(file));
        }
    }

    static List<Path> members() throws IOException {
        return recorded("single");
    }

    static List<Path> clusters() throws IOException {
        return recorded("three");
    }

    static List<Path> snapshots() throws IOException {
        return recorded("snapshot");
    }

    static Stream<Arguments> stores() throws IOException {
        return recorded("backup").stream()
                .flatMap(recorded -> Stream.of(Arguments.of(recorded, "plain"), Arguments.of(recorded, "sealed")));
    }

    @ParameterizedTest
    @MethodSource("members")
    void aMemberServesWhatItsReleaseStored(Path recorded, @TempDir Path temp) throws Exception {
        unpack(recorded.resolve("data.tar.gz"), temp);
        ServerSetup setup = ServerSetup.continuing(temp, "s", "http://localhost:2380");

        try (ServerProcess server = ServerProcess.start(Needs.ourServer(), setup)) {
            assertServed(facts(recorded), server);
            server.stop();
        }
    }

    /** The members find each other at their recorded ports, which are the same in every release. */
    @Execution(ExecutionMode.SAME_THREAD)
    @ParameterizedTest
    @MethodSource("clusters")
    void aClusterServesWhatItsReleaseStored(Path recorded, @TempDir Path temp) throws Exception {
        unpack(recorded.resolve("data.tar.gz"), temp);
        List<ServerSetup> setups = List.of(ofThree(temp, 0), ofThree(temp, 1), ofThree(temp, 2));
        try (Cluster cluster = Cluster.start(setups, Collections.nCopies(3, Needs.ourServer()))) {
            for (Node node : cluster.nodes()) assertServed(facts(recorded), node.process());
        }
    }

    @ParameterizedTest
    @MethodSource("snapshots")
    void aReleasesSnapshotHasItsStatusAndRestores(Path recorded, @TempDir Path temp) throws Exception {
        try (InputStream saved = new GZIPInputStream(Files.newInputStream(recorded.resolve("saved.db.gz")))) {
            Files.copy(saved, temp.resolve("saved.db"));
        }
        JsonNode status = Texts.json(recorded.resolve("status.json"));

        assertThat(Texts.json(run(Etcdutl::run, List.of("snapshot", "status", "saved.db", "-w", "json"), temp)))
                .isEqualTo(status);
        run(Etcdutl::run, List.of("snapshot", "restore", "saved.db", "--data-dir=data"), temp);

        ServerSetup setup = ServerSetup.continuing(temp.resolve("data"), "default", "http://localhost:2380");
        try (Node member = Node.serving(Needs.ourServer(), setup)) {
            RangeResponse all = member.client().everything();
            assertThat(all.getHeader().getRevision())
                    .isEqualTo(status.path("revision").asLong());
            assertThat(all.getKvsList()).hasSize(status.path("totalKey").asInt());
        }
    }

    @ParameterizedTest
    @MethodSource("stores")
    void everyMomentOfAReleasesBackupsRestores(Path recorded, String store, @TempDir Path temp) throws Exception {
        unpack(recorded.resolve("stores.tar.gz"), temp);
        JsonNode moments = facts(recorded);
        assertThat(moments).isNotEmpty();
        for (JsonNode moment : moments) {
            long revision = moment.path("revision").asLong();
            Path data = temp.resolve("at-" + revision);
            List<String> line = new ArrayList<>(List.of(
                    "restore",
                    "--store-folder=" + store,
                    "--data-dir=" + data,
                    "--bump-revision=0",
                    "--timeline=" + moment.path("timeline").asInt(),
                    "--to-revision=" + revision));
            if (store.equals("sealed")) line.add("--encryption-key-file=test-key");
            run(Etcdbrctl::run, line, temp);

            try (Node member = Node.serving(Needs.ourServer(), data)) {
                assertKeys(moment, member.client(), ReleasedDataIT::withRoundedLease);
            }
        }
    }

    /** A restore needs none of the settings, and a writer would replace those that it cannot read with defaults. */
    @ParameterizedTest
    @CsvSource({"plain, , 0", "sealed, 1462bc2b53d267aa, 2"})
    void theSettingsOfAReleasesBackupsStayInForce(String store, String keyId, long confirmed, @TempDir Path temp)
            throws IOException {
        unpack(RECORDED.resolve("dcf553f/backup/stores.tar.gz"), temp);
        try (Archive archive = new Archive(new FolderStore(temp.resolve(store)), Archive.Settings.plain())) {
            BranchSettings settings = archive.branchSettings();
            assertThat(settings.retention())
                    .isNotNull()
                    .satisfies(rules -> assertThat(rules.window()).isEqualTo(Duration.ofDays(3650)));
            assertThat(settings.keyId()).isEqualTo(keyId);
            assertThat(settings.get(Setting.MEMBERS)).isOne();
            assertThat(settings.get(Setting.ACCEPTED)).isEqualTo(2);
            assertThat(settings.get(Setting.CHOSEN)).isEqualTo(confirmed);
            assertThat(archive.catalog().ambiguity()).isNull();
        }
    }

    /** The output of a tool, which must succeed. */
    private static String run(InProcessTool.Entry tool, List<String> line, Path directory) {
        return new InProcessTool(tool).run(line, directory, READY_MAX).output();
    }

    private static ServerSetup ofThree(Path data, int number) {
        String name = String.valueOf((char) ('a' + number));
        String all = "--initial-cluster=a=http://127.0.0.1:14010,b=http://127.0.0.1:14011,c=http://127.0.0.1:14012";
        return ServerSetup.member(data.resolve(name), name, 14_010 + number, List.of(all));
    }

    private static void unpack(Path archive, Path to) {
        ToolRun.of("tar", "-xzSf", archive.toString(), "-C", to.toString()).output();
    }

    private static JsonNode facts(Path recorded) {
        return Texts.json(recorded.resolve("facts.json"));
    }

    /** The facts of backups were written by a tool that keeps numbers as doubles, so their lease ids are rounded. */
    private static KeyValue withRoundedLease(KeyValue pair) {
        return pair.toBuilder().setLease((long) (double) pair.getLease()).build();
    }

    private static void assertKeys(JsonNode facts, EtcdClient client, UnaryOperator<KeyValue> compared) {
        client.awaitReads();
        RangeResponse all = client.everything();
        assertThat(all.getHeader().getRevision())
                .isEqualTo(facts.path("revision").asLong());
        assertThat(all.getKvsList().stream().map(compared))
                .containsExactlyElementsOf(facts.path("kvs")
                        .valueStream()
                        .map(ReleasedDataIT::pair)
                        .map(compared)
                        .toList());
    }

    private static void assertServed(JsonNode facts, ServerProcess server) {
        // A member that cannot read its guard file still serves, so only its log shows that.
        assertThat(server.log().lines()).noneMatch(line -> line.contains("failed to parse the guard file"));
        String address = server.setup().clientAddress();
        try (EtcdClient client = new EtcdClient(address, token(facts, address))) {
            assertKeys(facts, client, UnaryOperator.identity());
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
            assertThat(client.leases().orThrow().getLeasesList())
                    .extracting(LeaseStatus::getID)
                    .containsExactlyInAnyOrderElementsOf(facts.path("leases")
                            .valueStream()
                            .map(JsonNode::asLong)
                            .toList());
            assertThat(client.users().orThrow().getUsersList())
                    .containsExactlyInAnyOrderElementsOf(Texts.elements(facts.path("users")));
            assertThat(client.roles().orThrow().getRolesList())
                    .containsExactlyInAnyOrderElementsOf(Texts.elements(facts.path("roles")));
            assertThat(client.members().orThrow().getMembersList())
                    .extracting(Member::getName)
                    .containsExactlyInAnyOrderElementsOf(Texts.elements(facts.path("members")));
        }
    }

    /** A root token if the recorded data has users; otherwise empty. */
    private static String token(JsonNode facts, String address) {
        if (facts.path("users").isEmpty()) return "";
        // recorded test data

        try (EtcdClient client = new EtcdClient(address, "")) {
            return client.authenticate("root", "rootpw").orThrow().getToken();
        }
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
