package io.binnacle.wal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.binnacle.api.raftpb.Entry;
import io.binnacle.api.raftpb.HardState;
import io.binnacle.api.raftpb.Snapshot;
import io.binnacle.api.raftpb.WalRecord;
import io.binnacle.api.raftpb.WalSnapshot;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.SharedFolder;
import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import io.binnacle.io.SystemDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Round-trips real etcd's logs and snapshot files, record by record. */
@Tag("slow")
class GoldenWalTest {

    private static final Map<String, Long> TYPES =
            Map.of("metadata", 1L, "entry", 2L, "state", 3L, "crc", 4L, "snapshot", 5L);

    private static final JsonMapper JSON = new JsonMapper();

    @TempDir
    private Path directory = Path.of("/");

    private final Disk disk = new SystemDisk();

    static List<Path> directories() throws IOException {
        List<Path> all = SharedFolder.dataDirectories();
        assertThat(all).hasSizeGreaterThanOrEqualTo(50);
        return all;
    }

    @ParameterizedTest
    @MethodSource("directories")
    void everyLogIsReadAsItIsAndWrittenAgainByteForByte(Path recorded) throws Exception {
        SharedFolder.restore(recorded, "member/wal", directory);
        Path wal = directory.resolve("member/wal");
        for (JsonNode segment : SharedFolder.json(recorded.resolve("wal.json"))) {
            checkSegment(wal.resolve(segment.get("name").asText()), segment);
        }
        List<WalSnapshot> valid = WalReading.validSnapshots(disk, wal);
        WalSnapshot start = valid.getLast();
        JsonNode manifest = SharedFolder.json(recorded.resolve("manifest.json"));
        try (Wal opened = Wal.open(disk, wal, start, WalConfig.DEFAULT)) {
            WalContents contents = opened.contents();
            assertThat(opened.discarded()).isNull();
            assertThat(WalReading.readOnly(disk, wal, start)).isEqualTo(contents);
            HardState state = contents.state();
            JsonNode expected = manifest.get("lastHardState");
            if (expected != null && state != null) {
                assertThat(state.term()).isEqualTo(expected.get("term").asLong());
                assertThat(state.commit()).isEqualTo(expected.get("commit").asLong());
            }
            if (!contents.entries().isEmpty()) {
                long first = contents.entries().getFirst().index();
                assertThat(first).isEqualTo(start.index() + 1);
                assertThat(opened.read(first, Long.MAX_VALUE, Long.MAX_VALUE)).isEqualTo(contents.entries());
            }
        }
    }

    private void checkSegment(Path path, JsonNode segment) throws Exception {
        JsonNode expected = segment.get("records");
        try (DiskFile file = disk.open(path, Disk.Open.READ)) {
            assertThat(file.size()).isEqualTo(segment.get("length").asLong());
            FrameReader reader = new FrameReader(
                    file, Check.present(SegmentName.parse(path.getFileName().toString())), true, 0);
            FrameWriter writer =
                    new FrameWriter(64, 0, (int) expected.get(0).get("crc").asLong());
            int count = 0;
            for (WalRecord record; (record = reader.next()) != null; count++) {
                JsonNode wanted = expected.get(count);
                assertThat(reader.frameOffset()).isEqualTo(wanted.get("off").asLong());
                assertThat(record.type()).isEqualTo(TYPES.get(wanted.get("type").asText()));
                assertThat(Integer.toUnsignedLong(record.crc()))
                        .isEqualTo(wanted.get("crc").asLong());
                checkData(record, wanted);
                writer.clear();
                encodeAgain(record, writer);
                ByteBuffer original = ByteBuffer.allocate((int) (reader.offset() - reader.frameOffset()));
                file.read(reader.frameOffset(), original);
                assertThat(writer.encoded()).as("record %d of %s", count, path).isEqualTo(original.flip());
            }
            assertThat(count).isEqualTo(expected.size());
            assertThat(reader.offset()).isEqualTo(segment.get("endOffset").asLong());
        }
    }

    private static void checkData(WalRecord record, JsonNode wanted) throws Exception {
        JsonNode data = wanted.get("data");
        if (data == null || record.data() == null) return;
        byte[] bytes = record.data().toByteArray();
        if (data.isTextual()) {
            assertThat(HexFormat.of().formatHex(bytes)).isEqualTo(data.asText());
        } else {
            assertThat(bytes.length).isEqualTo(data.get("len").asInt());
            assertThat(HexFormat.of()
                            .formatHex(MessageDigest.getInstance("SHA-256").digest(bytes)))
                    .isEqualTo(data.get("sha256").asText());
        }
    }

    /** Decodes and re-encodes, so that field presence is checked too. */
    private static void encodeAgain(WalRecord record, FrameWriter writer) {
        Bytes data = record.data();
        switch ((int) record.type()) {
            case 2 -> writer.record(record.type(), Entry.decode(orEmpty(data)).encoded());
            case 3 ->
                writer.record(record.type(), HardState.decode(orEmpty(data)).encoded());
            case 4 -> writer.crcRecord();
            case 5 ->
                writer.record(record.type(), WalSnapshot.decode(orEmpty(data)).encoded());
            default -> writer.record(record.type(), orEmpty(data));
        }
    }

    private static Bytes orEmpty(@Nullable Bytes data) {
        return data == null ? Bytes.EMPTY : data;
    }

    static List<Path> directoriesWithSnapFiles() throws IOException {
        return directories().stream()
                .filter(each -> Files.exists(each.resolve("snap.json")) || Files.exists(each.resolve("snap.json.gz")))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("directoriesWithSnapFiles")
    void everySnapFileIsReadAndWrittenAgainByteForByte(Path recorded, @TempDir Path other) throws IOException {
        SharedFolder.restore(recorded, "member/snap/0", directory);
        Path snap = directory.resolve("member/snap");
        for (JsonNode wanted : SharedFolder.json(recorded.resolve("snap.json"))) {
            String file = wanted.get("name").asText();
            Snapshot snapshot = new SnapFiles(disk, snap).read(file);
            assertThat(snapshot.metadata().index())
                    .isEqualTo(wanted.get("metadata").get("index").asLong());
            assertThat(snapshot.metadata().term())
                    .isEqualTo(wanted.get("metadata").get("term").asLong());
            assertThat(snapshot.metadata().confState()).isNotNull();
            assertThat(new SnapFiles(disk, other).write(snapshot))
                    .hasFileName(file)
                    .hasSameBinaryContentAs(snap.resolve(file));
        }
    }

    static List<Named<JsonNode>> damages() throws IOException {
        List<Named<JsonNode>> damages = SharedFolder.json(SharedFolder.etcd("damage/server.json"))
                .valueStream()
                .map(damage -> Named.of(damage.get("name").asText(), damage))
                .filter(damage -> damage.getName().matches("(wal|segments|snap)-.*"))
                .toList();
        assertThat(damages).hasSizeGreaterThan(20);
        return damages;
    }

    @ParameterizedTest
    @MethodSource("damages")
    void everyDamageGetsTheVerdictOfEtcd(JsonNode damage) throws IOException {
        String name = damage.get("name").asText();
        SharedFolder.restore(
                SharedFolder.etcd("data").resolve(damage.get("base").asText()), "member/", directory);
        Damage.apply(damage.get("edits"), directory);
        JsonNode verdict = damage.get("etcd " + SharedFolder.etcdRelease("3.7"));
        boolean started = !verdict.get("result").asText().equals("exited");
        String log = verdict.get("log").toString();
        Path wal = directory.resolve("member/wal");
        if (!WalReading.exists(disk, wal)) {
            assertThat(name).isEqualTo("wal-removed"); // no log at all; handling that is up to the server
            return;
        }
        String outcome;
        try {
            WalSnapshot start = WalReading.validSnapshots(disk, wal).getLast();
            try (Wal opened = Wal.open(disk, wal, start, WalConfig.DEFAULT)) {
                outcome = Damage.wasRepaired(opened) ? "repaired" : "opened";
                List<String> names = disk.list(wal);
                assertThat(names.stream().anyMatch(file -> file.endsWith(".broken")))
                        .isEqualTo(Damage.wasRepaired(opened));
            }
        } catch (WalException refused) {
            outcome = String.valueOf(refused.getMessage());
            if (refused.kind() == WalException.Kind.CRC_MISMATCH) {
                String etcdSays = outcome.startsWith("walpb: crc mismatch: expected") ? outcome : "walpb: crc mismatch";
                assertThat(log).contains(etcdSays);
            }
        }
        JsonNode older = damage.get("etcd " + SharedFolder.etcdRelease("3.6"));
        if (name.startsWith("snap-") && older != null) checkSnapChoice(older);
        boolean opened = outcome.equals("opened") || outcome.equals("repaired");
        assertThat(opened)
                .as("%s: etcd %s, here %s", name, verdict.get("result"), outcome)
                .isEqualTo(started);
        if (opened) assertThat(outcome.equals("repaired")).as("%s", name).isEqualTo(log.contains("repaired WAL"));
    }

    /** Checks that we take the same {@code .snap} files for damaged as 3.6, which sets them aside. */
    private void checkSnapChoice(JsonNode verdict) throws IOException {
        Path snap = directory.resolve("member/snap");
        for (String file : disk.list(snap)) {
            if (!file.endsWith(".snap")) continue;
            ThrowingCallable read = () -> new SnapFiles(disk, snap).read(file);
            if (verdict.path("filesAfter").has("member/snap/" + file + ".broken")) {
                assertThatThrownBy(read, file).isInstanceOf(SnapFiles.Damaged.class);
            } else {
                assertThatCode(read).as(file).doesNotThrowAnyException();
            }
        }
    }

    static List<Named<JsonNode>> documents() throws IOException {
        List<Named<JsonNode>> roots = new ArrayList<>();
        for (Path recorded : directoriesWithSnapFiles()) {
            for (JsonNode file : SharedFolder.json(recorded.resolve("snap.json"))) {
                JsonNode root = file.path("v2").path("Root");
                if (root.isObject()) roots.add(Named.of(recorded.toString(), root));
            }
        }
        return roots;
    }

    @ParameterizedTest
    @MethodSource("documents")
    void theMembershipDocumentHasTheTreeThatEtcdWrites(JsonNode root) throws IOException {
        JsonNode zero = root.get("Children").get("0").get("Children");
        List<MembershipDocument.Member> members = new ArrayList<>();
        for (Map.Entry<String, JsonNode> member :
                zero.path("members").path("Children").properties()) {
            JsonNode children = member.getValue().get("Children");
            JsonNode raft = JSON.readTree(children.at("/raftAttributes/Value").asText());
            JsonNode attributes = JSON.readTree(children.at("/attributes/Value").asText("{}"));
            members.add(new MembershipDocument.Member(
                    Long.parseUnsignedLong(member.getKey(), 16),
                    attributes.path("name").asText(),
                    texts(raft.get("peerURLs")),
                    texts(attributes.path("clientURLs")),
                    raft.path("isLearner").asBoolean()));
        }
        List<Long> removed = new ArrayList<>();
        zero.path("removed_members")
                .path("Children")
                .fieldNames()
                .forEachRemaining(id -> removed.add(Long.parseUnsignedLong(id, 16)));
        JsonNode version = zero.path("version").path("Value");

        JsonNode ours =
                JSON.readTree(MembershipDocument.of(members, removed, version.isTextual() ? version.asText() : null)
                        .toUtf8());

        assertThat(shape(ours.get("Root"))).isEqualTo(shape(root));
        assertThat(ours.at("/WatcherHub/EventHistory/Queue/Events")).hasSize(1000);
    }

    private static List<String> texts(JsonNode array) {
        return array.valueStream().map(JsonNode::asText).toList();
    }

    /** Paths, kinds and values only, since indexes depend on Go's map iteration order. */
    private static String shape(JsonNode node) {
        StringBuilder shape = new StringBuilder(node.get("Path").asText())
                .append('=')
                .append(node.get("Value").asText());
        if (!node.get("Children").isObject()) return shape.append('\n').toString();
        shape.append("/\n");
        Map<String, JsonNode> sorted = new TreeMap<>();
        for (Map.Entry<String, JsonNode> child : node.get("Children").properties()) {
            sorted.put(child.getKey(), child.getValue());
        }
        for (JsonNode child : sorted.values()) shape.append(shape(child));
        return shape.toString();
    }
}
