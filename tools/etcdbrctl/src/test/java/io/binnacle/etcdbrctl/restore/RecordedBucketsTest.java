package io.binnacle.etcdbrctl.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.Archive;
import io.binnacle.archive.catalog.Plan;
import io.binnacle.archive.catalog.Target;
import io.binnacle.base.Check;
import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.base.SharedFolder;
import io.binnacle.etcdbrctl.cli.Invocations;
import io.binnacle.io.SystemDisk;
import io.binnacle.restore.Database;
import io.binnacle.restore.OrderedPairs;
import io.binnacle.toolkit.restore.PlanReplayer;
import io.binnacle.toolkit.restore.Replayed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Restores what etcd-backup-restore wrote, whole and damaged. */
@Tag("slow")
@Covers(
        seconds = 20,
        paths = {"etcdbrctl/restore/", "toolkit/restore/"})
final class RecordedBucketsTest {
    /** Damage that stops etcd-backup-restore although the whole history is there. */
    private static final Set<String> OVERCOME =
            Set.of("newest-full-damaged", "delta-twice", "first-delta-twice", "prefix-ending-in-v1");
    /** What a refusal says where there is no object to name. */
    private static final Map<String, String> GAPS = Map.of(
            "gap-first",
            "23-36",
            "gap-middle",
            "51-65",
            "delta-unreadable",
            "51-0*65",
            "full-missing",
            "no usable base",
            "name-ends-too-low",
            "65-65");

    @LongTest
    @TestFactory
    List<DynamicTest> everyBucketRestoresToItsFactsAndEveryRevisionToItsHash(@TempDir Path temp) throws IOException {
        return new SystemDisk()
                .list(SharedFolder.file("golden/backup/buckets")).stream()
                        .map(name -> DynamicTest.dynamicTest(name, () -> {
                            Site site = new Site(temp.resolve(name));
                            JsonNode facts = copy(name, site);
                            checkLatest(site, facts, name.equals("compacted"));
                            checkHistory(site, facts);
                            new SystemDisk().deleteTree(site.root);
                        }))
                        .toList();
    }

    /** Copies a recorded bucket into a site, and returns its facts. */
    private static JsonNode copy(String bucket, Site site) throws IOException {
        Path recorded = SharedFolder.file("golden/backup/buckets/" + bucket);
        JsonNode facts = SharedFolder.json(recorded.resolve("facts.json"));
        for (JsonNode object : facts.get("objects")) {
            String name = object.get("name").asText();
            Files.write(site.file(name), Files.readAllBytes(recorded.resolve(name)));
        }
        return facts;
    }

    private static long hashKv(JsonNode facts, long revision) {
        return facts.requiredAt("/hashKV/" + revision).asLong();
    }

    private static void checkLatest(Site site, JsonNode facts, boolean leasesLost) throws Exception {
        long revision = site.run("restore -d d --bump-revision 0").number("startRevision");
        assertThat(revision).isEqualTo(facts.at("/live/revision").asLong());
        try (Database database = Database.open(site.database("d"));
                OrderedPairs pairs = database.pairs(revision, _ -> true, site.root)) {
            for (JsonNode expected : facts.requiredAt("/live/keys")) {
                KeyValue pair = Check.present(pairs.next());
                checkPair(pair, expected);
                assertThat(pair.lease())
                        .isEqualTo(
                                leasesLost
                                        ? 0
                                        : Long.parseUnsignedLong(
                                                expected.path("lease").asText("0"), 16));
                if (pair.lease() != 0) {
                    assertThat(database.leaseTtl(pair.lease())).isPresent();
                }
            }
            assertThat(pairs.next()).isNull();
            assertThat(database.check()).isEmpty();
            for (JsonNode live : facts.path("liveHashKV")) {
                int hash = database.hash(live.get(0).asLong(), live.get(1).asLong(), site.root);
                assertThat(Integer.toUnsignedLong(hash)).isEqualTo(live.get(2).asLong());
            }
        }
    }

    private static void checkPair(KeyValue pair, JsonNode expected) throws NoSuchAlgorithmException {
        HexFormat hex = HexFormat.of();
        assertThat(hex.formatHex(pair.key().toByteArray()))
                .isEqualTo(expected.get("key").asText());
        assertThat(pair.createRevision())
                .isEqualTo(expected.get("createRevision").asLong());
        assertThat(pair.modRevision()).isEqualTo(expected.get("modRevision").asLong());
        assertThat(pair.version()).isEqualTo(expected.get("version").asLong());
        boolean hashed = expected.has("valueSha256");
        byte[] value = pair.value().toByteArray();
        assertThat(hex.formatHex(hashed ? MessageDigest.getInstance("SHA-256").digest(value) : value))
                .isEqualTo(expected.path(hashed ? "valueSha256" : "value").asText());
    }

    /** One replay serves all revisions back to its base. */
    private static void checkHistory(Site site, JsonNode facts) throws IOException {
        Archive archive = site.archive();
        PlanReplayer replayer = new PlanReplayer(archive, site.root, PlanReplayer.Mode.LOOK, Invocations.NO_LOG);
        TreeSet<Long> revisions = new TreeSet<>();
        facts.path("hashKV").fieldNames().forEachRemaining(name -> revisions.add(Long.valueOf(name)));
        while (!revisions.isEmpty()) {
            Plan plan = archive.plan(new Target.Revision(revisions.last()), 0);
            Set<Long> served = revisions.tailSet(Math.min(plan.base().last(), plan.revision()));
            try (Replayed past = replayer.exactly(plan)) {
                for (long revision : served) site.assertHash(past.database(), revision, hashKv(facts, revision));
            }
            served.clear();
        }
    }

    @TestFactory
    List<DynamicTest> damageIsNamedOrOvercome(@TempDir Path temp) throws IOException {
        return SharedFolder.jsonLines("golden/backup/damage/cases.jsonl").stream()
                .map(recorded ->
                        DynamicTest.dynamicTest(recorded.get("case").asText(), () -> checkDamage(temp, recorded)))
                .toList();
    }

    private static void checkDamage(Path temp, JsonNode recorded) throws IOException {
        String name = recorded.get("case").asText();
        Site site = new Site(temp.resolve(name));
        JsonNode facts = copy(recorded.get("bucket").asText(), site);
        for (JsonNode edit : recorded.get("edits")) edit(site, edit);
        Site.Run run = site.run("restore -d d --bump-revision 0 --store-prefix "
                + recorded.path("prefix").asText("etcd-main") + " "
                + recorded.at("/flags/0").asText());
        String object = recorded.at("/edits/0/object").asText().replaceAll(".*/|\\..*", "");
        long revision =
                OVERCOME.contains(name) ? 136 : recorded.at("/outcome/revision").asLong();
        if (revision == 0) {
            assertThat(run.failure()).containsPattern(GAPS.getOrDefault(name, object));
            assertThat(site.root.resolve("d/member")).doesNotExist();
        } else {
            assertThat(run.number("revision")).isEqualTo(revision);
            if (!name.equals("full-flipped-byte-unchecked"))
                site.assertRestored("d", revision, hashKv(facts, revision));
            if (name.equals("newest-full-damaged")) assertThat(run.err()).contains(object);
        }
        new SystemDisk().deleteTree(site.root);
    }

    private static void edit(Site site, JsonNode edit) throws IOException {
        Path file = site.file(edit.get("object").asText());
        byte[] given = HexFormat.of().parseHex(edit.path("hex").asText());
        switch (edit.get("op").asText()) {
            case "xor" -> {
                byte[] bytes = Files.readAllBytes(file);
                bytes[edit.get("offset").asInt()] ^= (byte) edit.get("with").asInt();
                Files.write(file, bytes);
            }
            case "truncate" ->
                Files.write(
                        file,
                        Arrays.copyOf(Files.readAllBytes(file), edit.get("to").asInt()));
            case "append" -> Files.write(file, given, StandardOpenOption.APPEND);
            case "write" -> Files.write(file, given);
            case "delete" -> Files.delete(file);
            case "rename" -> Files.move(file, site.file(edit.get("to").asText()));
            case "copy" -> Files.copy(file, site.file(edit.get("to").asText()));
            case "replace by a dangling link" -> {
                Files.delete(file);
                Files.createSymbolicLink(file, site.root.resolve("nothing"));
            }
            default -> throw new AssertionError("unknown edit " + edit);
        }
    }
}
