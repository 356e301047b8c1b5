package io.binnacle.etcdbrctl.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.archive.Approvals;
import io.binnacle.archive.catalog.Ambiguity;
import io.binnacle.archive.catalog.Setting;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.format.Keyring;
import io.binnacle.archive.journal.Tip;
import io.binnacle.base.Check;
import io.binnacle.objects.StoredObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Single accidents, played on the real writer in a {@link World}. */
@Tag("slow")
class WriterTest extends WithWorld {
    @Test
    void ofTwoClustersTheSecondIsRefusedUntilItIsAcceptedAndThenTheFirstGoesOnBesideIt() throws Exception {
        World.Run first = serve(site);
        World.Run second = serve(world.sites.getLast());
        requireGreen(first);
        assertThat(second.readiness.isGreen()).isFalse();
        assertThat(second.failures.getLast()).contains("its id is b, not a", "accept --timeline 2");
        assertThat(world.archive().branchSettings().get(Setting.MEMBERS)).isEqualTo(3);

        new Approvals(world.archive()).accept(2, 0);
        requireGreen(second);
        assertThat(first.readiness.isGreen()).isTrue();
        assertThat(timelines()).hasSize(3);
        assertThat(world.archive().branchSettings().get(Setting.MEMBERS)).isOne();
    }

    @ParameterizedTest
    @ValueSource(strings = {"went back", "differs from the stored one", "are not the stored ones"})
    void aClusterThatIsMadeAnewWithItsOldIdStoresNothingAndShowsAsRefused(String difference) throws Exception {
        backUp(site);
        List<StoredObject> stored = world.store.list("v2/", "");
        world.replace(site, new ModelCluster(site.cluster.id, 3));
        if (!difference.startsWith("went")) write(site, 6);
        if (difference.startsWith("are")) site.cluster.compactRevision = 6;

        assertThat(fail(site, world.keys)).allMatch(line -> line.contains(difference));
        assertThat(world.store.list("v2/", "")).isEqualTo(stored);
        assertThat(Ambiguity.objection(world.archive().catalog().tree())).contains("accept --timeline 2 --cluster a");
    }

    @Test
    void theSameClusterGoesOnAfterAGap() throws Exception {
        backUp(site);
        write(site, 3);
        site.cluster.compactRevision = 6;
        backUp(site);
        assertThat(timelines()).hasSize(1);
    }

    /** Twenty writes take longer than a period, so a whole delta precedes the base. */
    @ParameterizedTest
    @CsvSource({"0, 3", "2, 0", "2, 3", "20, 20"})
    void deltasFollowABaseWhoseRevisionIsCompactedBeforeItArrives(int before, int during) throws Exception {
        site.beforeSnapshot = () -> write(site, before);
        site.duringSnapshot = () -> writeAndCompact(site, during);
        assertThat(backUp(site).failures).isEmpty();

        writeAndCompact(site, 3);
        assertThat(backUp(site).failures).isEmpty();
        assertThat(timelines().getFirst().bases()).hasSize(2);
    }

    private void writeAndCompact(ModelSite at, int revisions) throws InterruptedException {
        write(at, revisions);
        at.cluster.compactRevision = at.cluster.revision();
    }

    @Test
    void aBaseIsStoredAlthoughTheWatchFailsWhileItIsFetched() throws Exception {
        site.duringSnapshot = () -> {
            site.duringSnapshot = () -> {};
            site.cluster.write("unseen");
            site.cluster.write("compacted");
            site.cluster.compactRevision = site.cluster.revision();
            world.write(site);
        };
        backUp(site);
        assertThat(timelines().getFirst().bases()).hasSize(2);
    }

    @Test
    void aRefusedClusterStaysRefusedAlthoughItsOnlyKeyHasTheStoredOnesCreation() throws Exception {
        backUp(site);
        ModelCluster original = site.cluster;
        world.replace(site, new ModelCluster(original.id, 3));
        fail(site, world.keys);
        for (int other = 1; other <= 20; other++) fail(world.elsewhere(new ModelCluster(0x100 + other, 1)), world.keys);
        new Approvals(world.archive()).accept(1, 0);
        while (site.cluster.revision() < 9) site.cluster.beat();
        site.cluster.compactRevision = 9;
        assertThat(fail(site, world.keys)).allMatch(line -> line.contains("are not the stored ones"));

        site.cluster = original;
        writeAndCompact(site, 3);
        backUp(site);
        assertThat(timelines()).hasSize(1);
        assertThat(Ambiguity.objection(world.archive().catalog().tree())).isNull();
    }

    @Test
    void aClusterWhoseEveryKeyHasChangedInAGapGoesOn() throws Exception {
        world.replace(site, new ModelCluster(site.cluster.id, 3));
        for (int round = 0; round < 3; round++) {
            for (int beat = 0; beat < 3; beat++) site.cluster.beat();
            site.cluster.compactRevision = site.cluster.revision();
            backUp(site);
        }
        assertThat(timelines()).hasSize(1);
    }

    @Test
    void aRestoreWithoutARecordBeginsATimeline() throws Exception {
        backUp(site);
        write(site, 2);
        backUp(site);
        world.replace(site, site.cluster.restored(site.cluster.id, 4, 1000));

        backUp(site);
        assertThat(timelines()).extracting(Timeline::last).containsExactly(6L, 1000L);
    }

    @Test
    void aDamagedFollowerIsOutvotedAndAnotherMemberIsUsed() throws Exception {
        site.cluster.damaged = 0;
        assertThat(backUp(site).failures)
                .singleElement()
                .asString()
                .contains("the data of a0 differs from that of a1 and a2");
    }

    @Test
    void twoMembersThatDisagreeGiveABaseThatFailsItsVerification() throws Exception {
        world.replace(site, new ModelCluster(0xa, 2));
        write(site, 1);
        site.cluster.damaged = 0;
        assertThat(fail(site, world.keys).getFirst()).contains("HashKV at revision 2");
        assertThat(world.archive().health().restorable()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSoleMembersDamageReplacesNoBackupAndShowsUntilItIsGone(boolean compacted) throws Exception {
        world.replace(site, new ModelCluster(0xa, 1));
        write(site, 2);
        World.Run service = serve(site);
        site.cluster.damaged = 0;
        if (compacted) writeAndCompact(site, 2);
        world.scheduler.pass(Duration.ofHours(7));

        assertThat(timelines().getFirst().bases()).hasSize(1);
        assertThat(world.archive().health().faults()).singleElement().asString().contains("differs from the backup");
        assertThat(service.readiness.isGreen()).isFalse();
        assertThat(world.trace)
                .filteredOn(line -> line.contains("taking a full"))
                .hasSizeBetween(2, 40);
        assertThat(world.restore(
                        world.archive(), Check.present(world.archive().health().plan())))
                .isEqualTo(site.cluster.keys(site.cluster.revision()));

        site.cluster.damaged = -1;
        requireGreen(service);
    }

    @Test
    void aChangeOfUsersIsOwedUntilItsBaseIsStoredWhichAStopDoesNotPutOff() throws Exception {
        World.Run service = serve(site);
        site.cluster.authState += 2;
        for (int second = 0; second < 90 && timelines().getFirst().bases().size() == 1; second++) {
            world.scheduler.pass(Duration.ofSeconds(1));
        }
        site.cluster.authState += 2;
        world.scheduler.pass(Duration.ofSeconds(90)); // a period has ended, but not the time between bases
        assertThat(Check.present(world.archive().health().plan()).warnings())
                .singleElement()
                .asString()
                .startsWith("users or roles had changed");

        service.close();
        assertThat(Check.present(world.archive().tip()).authRevision()).isEqualTo(site.cluster.authState);
        assertThat(Check.present(world.archive().health().plan()).warnings()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "v2/", "binnacle/"})
    void aServiceWhoseObjectsVanishSaysSoAndTakesANewBase(String folder) throws Exception {
        World.Run service = serve(site);
        for (StoredObject object : world.store.list(folder, "")) world.store.delete(object.name());
        requireGreen(service);
        assertThat(world.trace).anyMatch(line -> line.contains("failed to") || line.contains("has lost"));
    }

    @Test
    void anIdleClustersBaseFromAClockThatWasAheadIsReplacedOnce() throws Exception {
        world.clockError = Duration.ofDays(60);
        backUp(site);
        world.clockError = Duration.ZERO;
        world.store.put(world.store.list("v2/", "").getFirst().name(), new byte[0]);

        assertThat(serve(site).readiness.isGreen()).isTrue();
        assertThat(world.trace)
                .filteredOn(line -> line.contains("saved v2/Full"))
                .hasSize(2);
    }

    @Test
    void aClusterThatCannotBeComparedBecauseTheNewestObjectIsLostGetsABranch() throws Exception {
        backUp(site);
        write(site, 1);
        backUp(site);
        world.store.delete(world.store.list("v2/", "").getLast().name());
        world.replace(site, new ModelCluster(site.cluster.id, site.cluster.size));
        write(site, 8);
        site.cluster.compactRevision = site.cluster.revision();

        backUp(site);
        assertThat(world.archive().catalog().tree().unruled()).hasSize(1);
        assertThat(world.store.list("v2/", "")).hasSize(1);
    }

    @Test
    void aServiceDoesNotContinueTheTimelineThatAnotherClusterBeganInItsEmptiedStore() throws Exception {
        ModelSite other = world.sites.getLast();
        write(other, 3);
        World.Run service = serve(site);
        world.scheduler.pass(Duration.ofSeconds(7)); // between two audits, which would fill the store again
        for (StoredObject object : world.store.list("", "")) world.store.delete(object.name());
        backUp(other);
        write(site, 1);
        world.scheduler.pass(World.SETTLING);

        assertThat(service.readiness.isGreen()).isFalse();
        Promises.requireOwn(world, other);
    }

    @Test
    void anEmptyObjectIsDamagedEvenWithoutItsRecord() throws Exception {
        backUp(site);
        world.store.put(world.store.list("v2/", "").getFirst().name(), new byte[0]);
        for (StoredObject record : world.store.list("binnacle/", "")) world.store.delete(record.name());

        assertThat(world.archive().health().restorable()).isFalse();
        backUp(site);
    }

    @Test
    void recordsThatOutliveTheirTimelineDoNotSpoilTheNext() throws Exception {
        serve(site).close();
        List<StoredObject> objects = world.store.list("", "");
        String newest = world.store.list("binnacle/journal/", "").getLast().name();
        for (StoredObject object : objects) {
            if (!object.name().equals(newest)) world.store.delete(object.name());
        }
        backUp(world.sites.getLast());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "v2/"})
    void aRunWhoseObjectsCannotBeFoundAgainFails(String folder) throws Exception {
        world.dropped = folder;
        fail(site, world.keys);
        assertThat(serve(site).readiness.isGreen()).isFalse();
    }

    @Test
    void aRunWithoutTheKeyBlamesTheKeyAndGoesOnOnlyWhenItIsGivenUp() throws Exception {
        backUp(site);
        List<String> stored = world.store.names();
        assertThat(fail(site, Keyring.NONE)).allMatch(line -> line.contains("--encryption-key-file"));
        assertThat(world.store.names()).isEqualTo(stored);

        new Approvals(world.archive()).acceptOtherKey();
        assertThat(world.run(site, Keyring.NONE, World.NO_FLAGS).once(false)).isTrue();
    }

    @Test
    void aScratchDirectoryThatIsDeletedIsMadeAgain() throws Exception {
        World.Run service = serve(site);
        world.removeScratch();
        requireGreen(service);
    }

    @Test
    void dutiesThatWerePlannedByAClockThatWasAheadResumeWhenItIsSetBack() throws Exception {
        World.Run service = serve(site);
        world.clockError = Duration.ofDays(60);
        requireGreen(service);
        world.clockError = Duration.ZERO;
        Instant corrected = world.now();
        requireGreen(service);

        Tip tip = Check.present(world.archive().tip());
        assertThat(Check.present(tip.delta()).time()).isBetween(corrected, world.now());
        assertThat(Check.present(tip.base()).time()).isBetween(corrected, world.now());
    }
}
