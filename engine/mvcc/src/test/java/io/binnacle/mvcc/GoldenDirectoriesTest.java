package io.binnacle.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.api.kv.KeyValue;
import io.binnacle.backend.Backend;
import io.binnacle.backend.BackendConfig;
import io.binnacle.backend.BoltBackend;
import io.binnacle.base.Bytes;
import io.binnacle.base.SharedFolder;
import io.binnacle.io.Agent;
import io.binnacle.io.Clock;
import io.binnacle.io.SystemDisk;
import io.binnacle.io.sim.SimClock;
import io.binnacle.io.sim.SimTime;
import io.binnacle.mvcc.index.IndexCursor;
import io.binnacle.mvcc.index.KeyRange;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Data directories written by real etcd are read exactly as etcd reads them: same keys, revisions and hashes. */
@Tag("slow")
class GoldenDirectoriesTest {

    private static final Clock CLOCK = new SimClock(new SimTime(), 0);

    private int keys;
    private int hashes;
    private int leases;

    @Test
    void everyRecordedDirectoryHasTheKeysRevisionsAndHashesThatEtcdFound(@TempDir Path folder) throws Exception {
        List<Path> directories = SharedFolder.dataDirectories();
        assertThat(directories).hasSizeGreaterThanOrEqualTo(46);

        for (Path directory : directories) check(directory, folder.resolve(directory.getFileName()));

        System.out.println("golden directories: " + directories.size() + ", live keys " + keys + ", leased keys "
                + leases + ", hashes " + hashes);
    }

    private void check(Path directory, Path folder) throws Exception {
        JsonNode manifest = SharedFolder.json(directory.resolve("manifest.json"));
        SharedFolder.restore(directory, "member/snap/db", folder);
        Path database = folder.resolve("member/snap/db");
        BackendConfig config =
                BackendConfig.defaults(() -> {}, () -> {}, Assertions::fail).withInitialMapBytes(1 << 24);
        try (Backend backend = BoltBackend.open(new SystemDisk(), database, config, CLOCK, () -> {})) {
            check(backend, manifest, directory.getFileName().toString());
        }
        Files.delete(database);
    }

    private void check(Backend backend, JsonNode manifest, String name) throws Exception {
        Set<String> attached = new TreeSet<>();
        MvccStore store = MvccStore.restore(
                backend,
                new MvccConfig(1000, 0),
                (key, lease) -> attached.add(HexFormat.of().formatHex(key.toByteArray()) + " "
                        + HexFormat.of().toHexDigits(lease)));
        assertThat(store.revision())
                .as(name)
                .isEqualTo(manifest.get("currentRevision").asLong());
        assertThat(store.compactRevision())
                .as(name)
                .isEqualTo(manifest.get("compactRevision").asLong());
        Agent compactor = store.compactor(CLOCK, () -> {});
        CompactionJob unfinished = ((CompactionAnswer.Compacted) store.compact(-1)).unfinished();
        MvccView view = store.view();
        for (int slice = 0; unfinished != null && !unfinished.finished(); slice++) {
            assertThat(slice).isLessThan(1000);
            compactor.doWork();
            store.maintain();
            view.release();
            view = store.view();
        }
        for (JsonNode hash : manifest.get("hashKV")) checkHash(store, view, hash, name);
        checkHash(store, view, manifest.get("hashKVLatest"), name);
        checkLive(view, manifest, attached, name);
        view.release();
    }

    private void checkHash(MvccStore store, MvccView view, JsonNode expected, String name) {
        long revision = expected.get("rev").asLong();
        assertThat(store.hash(view, revision))
                .as("%s at %d", name, revision)
                .isEqualTo(new HashAnswer.Hash(
                        (int) expected.get("hash").asLong(),
                        revision,
                        expected.get("compactRevision").asLong(),
                        view.revision()));
        hashes++;
    }

    private void checkLive(MvccView view, JsonNode manifest, Set<String> attached, String name) throws Exception {
        JsonNode live = manifest.get("live");
        if (live == null || manifest.path("revision").asLong(-1) != view.revision()) return; // recovery adds revisions
        Set<String> expectedLeases = new TreeSet<>();
        for (JsonNode expected : live) {
            Bytes key = Bytes.of(HexFormat.of().parseHex(expected.get("key").asText()));
            KeyValue pair = KvExecutor.pair(view, key, view.revision());
            if (pair == null) throw new AssertionError(name + " lacks key " + key);
            assertThat(pair.createRevision()).isEqualTo(expected.get("create").asLong());
            assertThat(pair.modRevision()).isEqualTo(expected.get("mod").asLong());
            assertThat(pair.version()).isEqualTo(expected.get("version").asLong());
            String lease = expected.path("lease").asText("");
            assertThat(pair.lease()).isEqualTo(lease.isEmpty() ? 0 : Long.parseUnsignedLong(lease, 16));
            if (!lease.isEmpty()) expectedLeases.add(expected.get("key").asText() + " " + lease);
            checkValue(pair.value(), expected);
            keys++;
        }
        boolean sample = name.startsWith("pages");
        if (sample) return;
        assertThat(attached).as(name).isEqualTo(expectedLeases);
        leases += attached.size();
        IndexCursor cursor = view.index().cursor(new KeyRange(Bytes.of(new byte[1]), null), view.revision());
        int found = 0;
        while (cursor.next()) found++;
        assertThat(found).as(name).isEqualTo(live.size());
    }

    private static void checkValue(Bytes value, JsonNode expected) throws Exception {
        if (expected.has("value")) {
            assertThat(value)
                    .isEqualTo(Bytes.of(
                            HexFormat.of().parseHex(expected.get("value").asText())));
        } else {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(value.toByteArray());
            assertThat(HexFormat.of().formatHex(digest))
                    .isEqualTo(expected.get("valueSha256").asText());
        }
    }
}
