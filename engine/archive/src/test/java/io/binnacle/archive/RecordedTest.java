package io.binnacle.archive;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.archive.catalog.Plan;
import io.binnacle.archive.catalog.Retention;
import io.binnacle.archive.catalog.Target;
import io.binnacle.archive.format.Change;
import io.binnacle.archive.format.Codec;
import io.binnacle.archive.format.DeltaWriter;
import io.binnacle.archive.format.ObjectName;
import io.binnacle.archive.format.Unpacker;
import io.binnacle.archive.journal.Item;
import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.base.SharedFolder;
import io.binnacle.objects.FolderStore;
import io.binnacle.objects.MemoryStore;
import io.binnacle.objects.ObjectStore;
import io.binnacle.objects.StoredObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares with what etcd-backup-restore wrote, refused and deleted. */
@Covers(seconds = 15, paths = "engine/archive/src/main")
class RecordedTest {
    @TempDir
    Path temp;

    private static MemoryStore bucket(String name) throws IOException {
        Path root = SharedFolder.file("golden/backup/buckets/" + name + "/etcd-main");
        MemoryStore store = new MemoryStore();
        for (StoredObject object : new FolderStore(root).list("", "")) {
            store.put(object.name(), Files.readAllBytes(root.resolve(object.name())));
        }
        return store;
    }

    private static Archive open(ObjectStore store) {
        return new Archive(store, Archive.Settings.plain());
    }

    @LongTest
    @Test
    void everyBucketPlansToItsLiveRevisionAndItsDeltasAreWrittenAgainByteForByte() throws IOException {
        List<Path> buckets;
        try (Stream<Path> all = Files.list(SharedFolder.file("golden/backup/buckets"))) {
            buckets = all.toList();
        }
        assertThat(buckets).hasSizeGreaterThan(15);
        for (Path bucket : buckets) {
            JsonNode facts = SharedFolder.json(bucket.resolve("facts.json"));
            MemoryStore store = bucket(bucket.getFileName().toString());
            Archive archive = open(store);
            assertThat(archive.catalog().timelines()).as("%s", bucket).hasSize(1);
            assertThat(History.latest(archive).revision())
                    .as("%s", bucket)
                    .isEqualTo(facts.at("/live/revision").asLong());
            assertThat(archive.catalog().items()).hasSize(facts.get("objects").size());
            for (Item item : archive.catalog().items()) {
                if (item.name().base()) {
                    archive.reader().check(item);
                } else {
                    rewrite(archive, item);
                }
            }
        }
    }

    /** LZW has only one output for an input, so there the compressed bytes must match too. */
    private void rewrite(Archive archive, Item delta) throws IOException {
        boolean lzw = delta.name().codec() == Codec.LZW;
        ByteArrayOutputStream theirs = new ByteArrayOutputStream();
        ByteArrayOutputStream ours = new ByteArrayOutputStream();
        try (Unpacker in = archive.reader().open(delta);
                DeltaWriter writer = new DeltaWriter(temp, lzw ? Codec.LZW : Codec.NONE)) {
            (lzw ? in : in.expand()).transferTo(theirs);
            for (Change change : History.changes(archive.reader().openDelta(delta))) writer.add(change);
            writer.writeTo(ours);
        }
        assertThat(Arrays.mismatch(ours.toByteArray(), theirs.toByteArray()))
                .as(delta.path())
                .isEqualTo(-1);
    }

    @Test
    void aRevisionThatNoDeltaHoldsComesFromInsideALaterBase() throws IOException {
        Plan plan = open(bucket("limit-2")).plan(new Target.Revision(75), 0);
        assertThat(plan.rewinds()).isTrue();
        assertThat(plan.base().last()).isEqualTo(82);
        assertThat(plan.warnings()).singleElement().asString().contains("68-75");
    }

    @Test
    void theTimeOfEachChangeLeadsToItsRevision() throws IOException {
        Archive archive = open(bucket("gzip-3.7"));
        for (Item delta : History.latest(archive).deltas()) {
            Map<Long, Long> times = new HashMap<>();
            for (Change change : History.changes(archive.reader().openDelta(delta))) {
                times.put(change.revision(), change.timeNanos());
            }
            for (Map.Entry<Long, Long> end : times.entrySet()) {
                Target time = new Target.Time(Instant.EPOCH.plusNanos(end.getValue()));
                assertThat(archive.plan(time, 0).revision()).isEqualTo(end.getKey());
            }
        }
    }

    @Test
    void collectionKeepsWhatWasRecordedExceptForItsFaults() throws IOException {
        for (JsonNode recorded : SharedFolder.jsonLines("golden/backup/gc/cases.jsonl")) {
            String name = recorded.get("case").asText();
            MemoryStore store = new MemoryStore();
            Set<String> expected = new TreeSet<>(texts(recorded, "kept"));
            expected.addAll(texts(recorded, "taken"));
            if (name.equals("revision-reset")) expected.add("v2/Full-00000000-00000002-1797830337.gz");
            Stream.concat(expected.stream(), texts(recorded, "deleted").stream())
                    .forEach(one -> store.put(one, new byte[1]));
            History history = new History(temp);
            history.now = Instant.parse(recorded.get("now").asText());
            Archive archive = history.open(store);
            archive.verified(History.latest(archive), "");
            Retention retention = retention(texts(recorded, "arguments"));
            History.pruner(archive, retention).prune();
            List<String> left =
                    store.names().stream().filter(one -> one.startsWith("v2/")).toList();
            if (name.equals("chunks")) expected.add("v2/Full-00000000-00009000-1797830190.gz/0000000001");
            if (name.equals("revision-reset")) expected.addAll(texts(recorded, "deleted"));
            if (!retention.deltas().isZero()) {
                Stream<String> stored = Stream.concat(expected.stream(), texts(recorded, "deleted").stream());
                expected.addAll(needed(stored, history.now.minus(retention.deltas())));
            }
            assertThat(left).as(name).containsExactlyInAnyOrderElementsOf(expected);
        }
    }

    /** The real program keeps deltas but deletes their bases. Each recorded base follows a gap, so all are needed. */
    private static List<String> needed(Stream<String> stored, Instant periodStart) {
        List<ObjectName> names = stored.map(ObjectName::parse).toList();
        long[] times = names.stream().mapToLong(ObjectName::seconds).sorted().toArray();
        long silence = 0;
        for (int i = 1; i < times.length; i++) {
            if (times[i] > periodStart.getEpochSecond()) silence = Math.max(silence, times[i] - times[i - 1]);
        }
        Instant start = periodStart.minusSeconds(silence);
        long from = names.stream()
                .filter(name -> name.base() && name.created().isBefore(start))
                .mapToLong(ObjectName::last)
                .max()
                .orElseThrow();
        return names.stream()
                .filter(name -> name.last() >= from)
                .map(ObjectName::path)
                .toList();
    }

    private static Retention retention(List<String> arguments) {
        int limit = arguments.indexOf("--max-backups");
        int period = arguments.indexOf("--delta-snapshot-retention-period");
        return new Retention(
                limit < 0
                        ? Retention.Policy.EXPONENTIAL
                        : Retention.Policy.limit(Long.parseLong(arguments.get(limit + 1))),
                period < 0 ? Duration.ZERO : Duration.parse("PT" + arguments.get(period + 1)),
                Duration.ZERO,
                Duration.ofDays(7));
    }

    private static List<String> texts(JsonNode node, String field) {
        return node.get(field).valueStream().map(JsonNode::asText).toList();
    }
}
