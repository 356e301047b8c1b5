package io.binnacle.etcdbrctl.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.archive.Archive;
import io.binnacle.archive.BaseFile;
import io.binnacle.archive.catalog.Plan;
import io.binnacle.archive.format.Codec;
import io.binnacle.archive.format.Keyring;
import io.binnacle.archive.journal.LiveHash;
import io.binnacle.archive.journal.Observation;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.etcdbrctl.fixture.PodBackups;
import io.binnacle.objects.FaultyStore;
import io.binnacle.toolkit.restore.PlanReplayer;
import io.binnacle.toolkit.restore.RestorePoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that replay into a scratch directory: verify, compact and diff. */
final class ScratchCommandsTest {
    private final Site site;
    private final long liveHash;

    ScratchCommandsTest(@TempDir Path temp) throws IOException {
        site = Site.withPodBackups(temp);
        liveHash = PodBackups.hashKv(136, 74, temp);
    }

    /** Adds what our writer would have recorded at the end. */
    private void recordLive(long hash) throws IOException {
        Archive archive = site.archive();
        archive.adopt();
        Observation seen = new Observation(Map.of(), Set.of(), false, 74, 0, new LiveHash(136, 74, hash), Bytes.EMPTY);
        assertThat(archive.idle(1, 0, 136, seen)).isTrue();
    }

    @Test
    void theClustersHashAndCompactionComeBack() throws IOException {
        assertThat(site.run("verify").json().get("hashCompared").asBoolean()).isFalse();
        recordLive(liveHash);
        assertThat(site.run("verify").number("hashRevision")).isEqualTo(136);
        assertThat(Check.present(site.archive().catalog().lastVerdict()).passed())
                .isTrue();
        assertThat(site.run("restore --dry-run --bump-revision 0").number("compactRevision"))
                .isEqualTo(74);
    }

    @Test
    void anotherHashFailsVerificationAndCompaction() throws IOException {
        recordLive(liveHash + 1);
        assertThat(site.run("verify --level hashes").exit()).isZero();
        assertThat(site.run("verify").failure()).contains("HashKV at revision 136 is " + liveHash);
        assertThat(Check.present(site.archive().catalog().lastVerdict()).passed())
                .isFalse();
        assertThat(site.run("compact").failure()).contains("HashKV");
    }

    @Test
    void eachLevelNamesTheDamageItCanSee() throws IOException {
        recordLive(liveHash);
        String last = PodBackups.LAST_DELTA;
        Path file = site.file("etcd-main/" + last);
        byte[] bytes = Files.readAllBytes(file);
        bytes[100] ^= 1;
        Files.write(file, bytes);
        assertThat(site.run("verify --level records").exit()).isZero();
        assertThat(site.run("verify --level hashes").failure()).contains(last);
        assertThat(site.run("verify").failure()).contains(last);
        Files.delete(file);
        assertThat(site.run("verify --level records").failure()).contains(last);
    }

    @Test
    void aBaseWithARightChecksumOverBrokenPagesFailsButAnOutageGivesNoVerdict() throws IOException {
        Archive archive = site.archive();
        archive.adopt();
        Plan plan = RestorePoint.LATEST.planTarget(archive);
        Path file = site.root.resolve("db");
        archive.reader().readBase(plan.base(), file, false, _ -> {});
        byte[] bytes = Files.readAllBytes(file);
        Arrays.fill(bytes, 8192, bytes.length, (byte) 0);
        archive.putBase(1, new BaseFile(Files.write(file, bytes), false, 136, Instant.now(), false), Observation.NONE);
        assertThat(site.run("verify").failure()).contains("Full-00000000-00000136", "page");
        FaultyStore away = new FaultyStore(site.store());
        away.inject(FaultyStore.Fault.AWAY);
        Verification verification = new Verification(new Archive(away, Archive.Settings.plain()), site.root, _ -> {});
        assertThatThrownBy(() -> verification.replay(plan)).isInstanceOf(IOException.class);
    }

    @Test
    void aBaseThatKeepsBreakingOffFailsButOneThatDoesSoOnceGetsNoVerdict() throws IOException {
        site.archive().adopt();
        Plan plan = RestorePoint.LATEST.planTarget(site.archive());
        FaultyStore store = new FaultyStore(site.store());
        Verification verification = new Verification(new Archive(store, Archive.Settings.plain()), site.root, _ -> {});
        store.inject(FaultyStore.Fault.CUT, plan.base().path()::equals, 1);
        assertThatThrownBy(() -> verification.replay(plan)).hasMessageContaining("connection reset");
        store.inject(FaultyStore.Fault.CUT, plan.base().path()::equals, Integer.MAX_VALUE);
        assertThat(verification.replay(plan).failure()).contains("cannot be read to its end", "connection reset");
    }

    @Test
    void verifyWritesAndReleasesAPin() throws IOException {
        site.archive().adopt();
        long before = storedFiles();
        assertThat(site.run("verify").exit()).isZero();
        assertThat(storedFiles() - before)
                .as("the pin, its release and the verdict")
                .isEqualTo(3);
    }

    @Test
    void aVerificationThatTakesHoursRenewsItsPin() throws IOException {
        site.archive().adopt();
        Plan plan = RestorePoint.LATEST.planTarget(site.archive());
        AtomicReference<Instant> now = new AtomicReference<>(Instant.now());

        assertThat(recordsOfVerifying(plan, now::get))
                .as("the pin and its release")
                .isEqualTo(2);
        assertThat(recordsOfVerifying(plan, () -> now.updateAndGet(time -> time.plus(Duration.ofMinutes(30)))))
                .isGreaterThan(2 + plan.deltas().size());
    }

    private long recordsOfVerifying(Plan plan, InstantSource clock) throws IOException {
        long before = storedFiles();
        Archive archive = new Archive(site.store(), new Archive.Settings(Codec.GZIP, () -> Keyring.NONE, "", clock));
        Verification.Result result =
                new Verification(archive, site.root, _ -> {}).replay(plan, PlanReplayer.Mode.PINNED, Assertions::fail);
        assertThat(result.failure()).isEmpty();
        return storedFiles() - before;
    }

    private long storedFiles() throws IOException {
        try (Stream<Path> paths = Files.walk(site.file("etcd-main"))) {
            return paths.filter(Files::isRegularFile).count();
        }
    }

    @Test
    void aCompactedBaseRestoresToTheSameDatabaseWithoutDeltas() throws IOException {
        site.run("restore -d before --bump-revision 1000").json();
        String base = site.run("compact").json().get("snapshot").asText();
        assertThat(site.run("compact").json().get("snapshot").asText()).isEqualTo(base);
        assertThat(site.run("restore -d after --bump-revision 1000").number("deltas"))
                .isZero();
        assertThat(site.database("after")).hasSameBinaryContentAs(site.database("before"));
        assertThat(site.run("diff 135 latest").number("changed")).isEqualTo(2);
        assertThat(site.run("compact --to-revision 50").failure()).contains("--snapshot-file");
    }

    @Test
    void aDiffShowsValuesOnlyOnRequest() throws IOException {
        assertThat(site.run("diff 64 65 --output table").out())
                .startsWith("changed\t/leased\t")
                .doesNotContain("two");
        assertThat(site.run("diff 64 65 --output table --show-values").out()).contains("-> \"two\" of revision 65");
        assertThat(site.run("diff 22 latest --etcd-key /a --range-end /c").number("added"))
                .isEqualTo(2);
        assertThat(site.run("diff latest 22 --prefix /b").number("removed")).isOne();
        assertThat(site.run("diff 22 yesterday").failure()).contains("not a revision");
    }
}
