package io.binnacle.etcdbrctl.backup;

import static io.binnacle.etcdbrctl.backup.WriterTest.backUp;
import static io.binnacle.etcdbrctl.backup.WriterTest.fail;
import static io.binnacle.etcdbrctl.backup.WriterTest.requireGreen;
import static io.binnacle.etcdbrctl.backup.WriterTest.serve;
import static io.binnacle.etcdbrctl.backup.WriterTest.timelines;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.archive.Archive;
import io.binnacle.archive.Consents;
import io.binnacle.archive.Copier;
import io.binnacle.archive.Pruner;
import io.binnacle.archive.SettingsConflict;
import io.binnacle.archive.catalog.Placement;
import io.binnacle.archive.catalog.Plan;
import io.binnacle.archive.catalog.Target;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.format.Codec;
import io.binnacle.archive.format.Keyring;
import io.binnacle.archive.format.ObjectName;
import io.binnacle.base.Check;
import io.binnacle.objects.MemoryStore;
import io.binnacle.objects.StoredObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A restored cluster and its original, which may or may not live, on one store. */
class DrillTest {
    private final Path temp;

    DrillTest(@TempDir Path temp) {
        this.temp = temp;
    }

    /** Restores the newest backup of a site's cluster elsewhere, with read access only, and writes to it. */
    private static ModelSite copy(World world, ModelSite site) throws IOException, InterruptedException {
        Plan plan = world.archive().seenBy(site.cluster.id).plan(new Target.Latest(), 0, Set.of());
        ModelSite copy = world.elsewhere(site.cluster.restored(world.issueId(plan), plan.revision(), plan.revision()));
        world.write(copy);
        return copy;
    }

    private static void writeAndBackUp(World world, ModelSite site) throws IOException, InterruptedException {
        world.write(site);
        backUp(world, site);
    }

    private static void requirePlain(World world, Archive archive, ModelSite site) throws IOException {
        assertThat(archive.health().faults()).isEmpty();
        assertThat(world.restore(archive, archive.plan(new Target.Latest(), 0, Set.of())))
                .isEqualTo(site.cluster.keys(site.cluster.revision()));
    }

    private static void requireDoubt(Archive archive) throws IOException {
        assertThatThrownBy(() -> archive.plan(new Target.Latest(), 0, Set.of()))
                .hasMessageContainingAll("nothing shows which cluster", "backed up on model until 2030-", "--timeline");
        assertThat(archive.health().restorable()).isFalse();
    }

    /** The cluster that etcd-backup-restore or an earlier release would restore. */
    private static long inTrunk(World world) throws IOException {
        return world.archive().at(0).profile().clusterId();
    }

    private static void accept(World world, ModelSite site) throws IOException {
        new Consents(world.archive()).accept(0, site.cluster.id);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, -2})
    void aDrillIsBackedUpBesideItsOriginalWhichWinsByWriting(int skewHours) throws InterruptedException {
        WriterTest.play(temp, (world, site) -> {
            World.Run original = serve(world, site);
            ModelSite copy = copy(world, site);
            copy.clockError = Duration.ofHours(skewHours);
            World.Run drill = serve(world, copy);
            requireDoubt(world.archive());

            requireGreen(world, original);
            requireGreen(world, drill);
            requirePlain(world, world.archive(), site);
            assertThat(drill.failures).isEmpty();
            assertThat(world.store.list(ObjectName.BRANCHES, ""))
                    .noneMatch(object -> object.name().matches(".*v[12].*"));
        });
    }

    /** The restores of earlier releases, and those of etcdutl with a bump. */
    @ParameterizedTest
    @CsvSource({"0xc, 1000, true", "0xc, 0, true", "0xa, 1000, true", "0xa, 1000, false"})
    void aCopyWithoutAMarkGetsABranchToo(long id, long bump, boolean recorded) throws InterruptedException {
        WriterTest.play(temp, (world, site) -> {
            backUp(world, site);
            Plan plan = Check.present(world.archive().health().plan());
            ModelSite copy = world.elsewhere(site.cluster.restored(id, plan.revision(), plan.revision() + bump));
            if (recorded) world.archive().restored(plan, plan.revision() + bump, id);
            for (int round = 0; round < 2; round++) {
                writeAndBackUp(world, copy);
                writeAndBackUp(world, site);
            }
            requirePlain(world, world.archive(), site);
            assertThat(timelines(world)).hasSize(2);
        });
    }

    @Test
    void aCopyThatOutlivesItsOriginalRaisesADoubtThatNoTimeEnds() throws InterruptedException {
        WriterTest.play(temp, (world, site) -> {
            backUp(world, site);
            ModelSite copy = copy(world, site);
            backUp(world, copy);
            writeAndBackUp(world, site);
            for (int month = 0; month < 3; month++) {
                world.scheduler.pass(Duration.ofDays(30));
                writeAndBackUp(world, copy);
                requireDoubt(world.archive());
            }
            requirePlain(world, world.archive().seenBy(site.cluster.id), site);
            requirePlain(world, world.archive().seenBy(copy.cluster.id), copy);
        });
    }

    @Test
    void aLostSiteThatComesBackDoesNotWinOverARecoveryThatHasRunAlone() throws InterruptedException {
        WriterTest.play(temp, (world, site) -> {
            backUp(world, site);
            World.Run recovery = serve(world, copy(world, site));
            world.scheduler.pass(Duration.ofMinutes(15));
            requireGreen(world, serve(world, site));
            requireDoubt(world.archive());

            recovery.close();
            world.scheduler.pass(Duration.ofMinutes(15));
            requirePlain(world, world.archive(), site);
        });
    }

    @Test
    void anAcceptedRecoveryMovesToTheTrunkAndItsOriginalGoesOnInABranch() throws InterruptedException {
        WriterTest.play(temp, (world, site) -> {
            World.Run original = serve(world, site);
            ModelSite recovered = copy(world, site);
            World.Run recovery = serve(world, recovered);
            Instant inBranch = world.now();
            long revision = recovered.cluster.revision();
            accept(world, recovered);
            requirePlain(world, world.archive(), recovered);

            requireGreen(world, recovery);
            requireGreen(world, original);
            assertThat(inTrunk(world)).isEqualTo(recovered.cluster.id);
            requirePlain(world, world.archive(), recovered);
            Plan earlier = world.archive().plan(new Target.Time(inBranch), 0, Set.of());
            assertThat(world.restore(world.archive(), earlier)).isEqualTo(recovered.cluster.keys(revision));
        });
    }

    @Test
    void aBranchThatHasMovedExpiresAndADrillsStaysUntilItIsDropped() throws InterruptedException {
        WriterTest.play(temp, (world, site) -> {
            backUp(world, site);
            backUp(world, copy(world, site));
            ModelSite recovered = copy(world, site);
            backUp(world, recovered);
            accept(world, recovered);
            for (int week = 0; week < 9; week++) {
                writeAndBackUp(world, recovered);
                world.scheduler.pass(Duration.ofDays(7));
            }
            assertThat(timelines(world)).extracting(Timeline::id).containsExactly(2L, 4L);

            Pruner pruner = new Pruner(world.archive(), WriterTest.NO_FLAGS);
            assertThatThrownBy(() -> pruner.drop(4, false)).isInstanceOf(SettingsConflict.class);
            assertThat(pruner.drop(2, true).deleted())
                    .isEqualTo(pruner.drop(2, false).deleted())
                    .hasSize(1);
            assertThat(world.store.list(ObjectName.BRANCHES, "")).isEmpty();
            requirePlain(world, world.archive(), recovered);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRecoveryInPlaceGoesOnInTheTrunkAtOnce(boolean writerSurvives) throws InterruptedException {
        WriterTest.play(temp, (world, site) -> {
            World.Run writer = serve(world, site);
            if (!writerSurvives) writer.close();
            site.cluster = copy(world, site).cluster;
            Instant restored = world.now();
            requireGreen(world, writerSurvives ? writer : serve(world, site));
            assertThat(timelines(world).getLast().origin().time()).isBetween(restored, restored.plusSeconds(10));
            assertThat(inTrunk(world)).isEqualTo(site.cluster.id);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void twoWritersOfARestoredClusterBeginOneTimeline(boolean inPlace) throws InterruptedException {
        WriterTest.play(temp, (world, site) -> {
            backUp(world, site);
            ModelSite copy = copy(world, site);
            site.cluster = copy.cluster;
            ModelSite slow = inPlace ? site : world.elsewhere(copy.cluster);
            slow.duringSnapshot = () -> world.scheduler.pass(Duration.ofSeconds(10));
            World.Run first = world.run(slow, world.keys, WriterTest.NO_FLAGS).serve();
            world.scheduler.pass(Duration.ofSeconds(1));
            backUp(world, copy);
            requireGreen(world, first);
            assertThat(timelines(world)).hasSize(2);
        });
    }

    @Test
    void aRunWhoseTimelineEndsDuringItsSnapshotGoesOnInABranch() throws InterruptedException {
        WriterTest.play(temp, (world, site) -> {
            backUp(world, site);
            ModelSite recovered = copy(world, site);
            accept(world, recovered);
            World.Run recovery = world.run(recovered, world.keys, WriterTest.NO_FLAGS);
            site.duringSnapshot = () -> {
                site.duringSnapshot = () -> {};
                recovery.serve();
                world.scheduler.pass(Duration.ofSeconds(5));
            };
            assertThat(world.run(site, world.keys, WriterTest.NO_FLAGS).once(true))
                    .isTrue();
            Promises.requireOwn(world, site);
            requirePlain(world, world.archive(), recovered);
        });
    }

    @Test
    void aClusterThatLeftAFinalBaseIsReplacedWithoutAConsentEvenInACopyOfTheStore() throws InterruptedException {
        WriterTest.play(temp, (world, site) -> {
            try (World.Run service = serve(world, site)) {
                service.takeFinal();
            }
            Archive second = new Archive(new MemoryStore(world::now), Archive.Settings.plain());
            new Copier(world.archive(), second, 1).copy(1, Instant.MIN);
            assertThat(new Placement(second.catalog().lineage(), 7, "there")
                            .restored(1, 4, "")
                            .branch())
                    .isZero();

            ModelSite moved = copy(world, site);
            backUp(world, moved);
            requirePlain(world, world.archive(), moved);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aConsentGoesToItsClusterAloneAndLapsesWhenTheOriginalWrites(boolean writes) throws InterruptedException {
        WriterTest.play(temp, (world, site) -> {
            backUp(world, site);
            ModelSite drill = copy(world, site);
            backUp(world, drill);
            ModelSite recovered = copy(world, site);
            new Consents(world.archive()).acceptRestored(recovered.cluster.id);
            writeAndBackUp(world, drill);
            if (writes) writeAndBackUp(world, site);
            backUp(world, recovered);
            writeAndBackUp(world, site);
            if (writes) {
                requireDoubt(world.archive());
            } else {
                requirePlain(world, world.archive(), recovered);
            }
        });
    }

    @Test
    void aTimelinesNumberAloneAcceptsNoDrillWhileAnotherRestoreAwaitsItsBackup() throws InterruptedException {
        WriterTest.play(temp, (world, site) -> {
            backUp(world, site);
            Plan plan = Check.present(world.archive().health().plan());
            backUp(world, copy(world, site));
            ModelSite recovered = copy(world, site);
            world.archive().restored(plan, plan.revision(), recovered.cluster.id);
            Consents consents = new Consents(world.archive());
            assertThatThrownBy(() -> consents.accept(2, 0)).hasMessageContaining("add --cluster");
            assertThat(consents.accept(3, 0).cluster()).isEqualTo(recovered.cluster.id);
        });
    }

    @Test
    void aConsentIsSpentSoThatAnEmptiedClusterCannotUseIt() throws InterruptedException {
        WriterTest.play(temp, (world, site) -> {
            backUp(world, site);
            accept(world, site);
            world.replace(site, new ModelCluster(site.cluster.id, 3));
            fail(world, site, world.keys);
        });
    }

    @Test
    void anOriginalThatIsPutBackInPlaceIsBackedUpAndInDoubtDespiteAConsent() throws InterruptedException {
        WriterTest.play(temp, (world, site) -> {
            backUp(world, site);
            ModelCluster original = site.cluster;
            site.cluster = copy(world, site).cluster;
            accept(world, site);
            backUp(world, site);
            site.cluster = original;
            writeAndBackUp(world, site);
            requireDoubt(world.archive());
        });
    }

    @Test
    void aMemberFindsItsOwnBranchByItsPeerUrlUnlessThatWasPassedOver() throws InterruptedException {
        WriterTest.play(temp, (world, site) -> {
            backUp(world, site);
            ModelSite drill = copy(world, site);
            backUp(world, drill);
            Archive atTheDrill = world.archive().seenBy(lineage -> lineage.ofMember("peer-" + drill + 0));
            requirePlain(world, world.archive().seenBy(lineage -> lineage.ofMember("peer-" + site + 0)), site);
            requirePlain(world, atTheDrill, drill);
            accept(world, site);
            requirePlain(world, atTheDrill, site);
        });
    }

    @Test
    void aRecoveryWhereADrillRanDoesNotInheritTheDrillsPast() throws InterruptedException {
        WriterTest.play(temp, (world, site) -> {
            backUp(world, site);
            ModelSite standby = copy(world, site);
            backUp(world, standby);
            writeAndBackUp(world, site);
            Instant beforeTheLoss = world.now();
            standby.cluster = copy(world, site).cluster;
            backUp(world, standby);
            accept(world, standby);
            backUp(world, standby);
            assertThat(world.archive()
                            .plan(new Target.Time(beforeTheLoss), 0, Set.of())
                            .timeline())
                    .isOne();
        });
    }

    @Test
    void aCopyFromAnotherStoreTakesNoBranchsNumber() throws InterruptedException {
        WriterTest.play(temp, (world, site) -> {
            backUp(world, site);
            backUp(world, copy(world, site));
            Archive second = new Archive(new MemoryStore(world::now), Archive.Settings.plain());
            new Copier(world.archive(), second, 1).copy(-1, Instant.MIN);
            ModelSite recovered = copy(world, site);
            for (StoredObject object : world.store.list("", "")) world.store.delete(object.name());
            backUp(world, recovered);
            new Copier(world.archive(), second, 1).copy(-1, Instant.MIN);
            assertThat(second.catalog().timelines()).extracting(Timeline::id).containsExactly(1L, 2L, 3L);
        });
    }

    @Test
    void aCopyOfTheStoreHasItsBranchesDoubtsAndConsents() throws InterruptedException {
        WriterTest.play(temp, (world, site) -> {
            backUp(world, site);
            ModelSite recovered = copy(world, site);
            backUp(world, recovered);
            Archive second = new Archive(
                    new MemoryStore(world::now), new Archive.Settings(Codec.GZIP, () -> world.keys, "", world::now));
            Copier copier = new Copier(world.archive(), second, 1);
            copier.copy(-1, Instant.MIN);
            requireDoubt(second);
            accept(world, recovered);
            for (int round = 0; round < 2; round++) {
                copier.copy(-1, Instant.MIN);
                requirePlain(world, second, recovered);
                writeAndBackUp(world, recovered);
            }
        });
    }

    @Test
    void aCopyWithoutTheStoresKeyStoresNothing() throws InterruptedException {
        WriterTest.play(temp, (world, site) -> {
            backUp(world, site);
            assertThat(fail(world, copy(world, site), Keyring.NONE).getFirst()).contains("--encryption-key-file");
            assertThat(world.store.list(ObjectName.BRANCHES, "")).isEmpty();
        });
    }

    @Test
    void aDrillsServiceDoesNotFillAnEmptiedTrunk() throws InterruptedException {
        WriterTest.play(temp, (world, site) -> {
            backUp(world, site);
            World.Run drill = serve(world, copy(world, site));
            for (StoredObject object : world.store.list("", "")) world.store.delete(object.name());
            requireGreen(world, drill);
            requireDoubt(world.archive());
            backUp(world, site);
            assertThat(inTrunk(world)).isEqualTo(site.cluster.id);
        });
    }
}
