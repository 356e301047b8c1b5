package io.binnacle.etcdbrctl.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.archive.Approvals;
import io.binnacle.archive.Archive;
import io.binnacle.archive.Copier;
import io.binnacle.archive.Pruner;
import io.binnacle.archive.SettingsConflict;
import io.binnacle.archive.catalog.Ambiguity;
import io.binnacle.archive.catalog.Catalog;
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
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A restored cluster and its original, which may or may not live, on one store. */
@Tag("slow")
class DrillTest extends WithWorld {
    /** Restores the newest backup of a site's cluster elsewhere, with read access only, and writes to it. */
    private ModelSite copy(ModelSite at) throws IOException, InterruptedException {
        Plan plan = world.archive().seenBy(at.cluster.id).plan(new Target.Latest(), 0);
        ModelSite copy = world.elsewhere(at.cluster.restored(world.issueId(plan), plan.revision(), plan.revision()));
        world.write(copy);
        return copy;
    }

    /** The same by a member that restores itself. */
    private ModelSite heir(ModelSite at) throws IOException, InterruptedException {
        Catalog own = world.archive().seenBy(at.cluster.id).catalog();
        ModelSite copy = copy(at);
        new Approvals(world.archive())
                .succeed(own.tree(), Check.present(own.current()).id(), copy.cluster.id);
        return copy;
    }

    private void writeAndBackUp(ModelSite at) throws IOException, InterruptedException {
        world.write(at);
        backUp(at);
    }

    private void requirePlain(Archive archive, ModelSite at) throws IOException {
        assertThat(archive.health().faults()).isEmpty();
        assertThat(world.restore(archive, archive.plan(new Target.Latest(), 0)))
                .isEqualTo(at.cluster.keys(at.cluster.revision()));
    }

    private static void requireDoubt(Archive archive) throws IOException {
        assertThatThrownBy(() -> archive.plan(new Target.Latest(), 0))
                .hasMessageContainingAll("nothing shows which cluster", "backed up on model until 2030-", "--timeline");
        assertThat(archive.health().restorable()).isFalse();
    }

    /** The cluster that etcd-backup-restore would restore. */
    private long inTrunk() throws IOException {
        return world.archive().at(0).branchSettings().clusterId();
    }

    private void accept(ModelSite at) throws IOException {
        new Approvals(world.archive()).accept(0, at.cluster.id);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, -2})
    void aDrillIsBackedUpBesideItsOriginalAndOnlyARulingEndsTheDoubt(int skewHours) throws Exception {
        World.Run original = serve(site);
        ModelSite copy = copy(site);
        copy.clockError = Duration.ofHours(skewHours);
        World.Run drill = serve(copy);
        requireDoubt(world.archive());

        requireGreen(original);
        requireGreen(drill);
        requireDoubt(world.archive());
        accept(site);
        requireGreen(drill);
        requirePlain(world.archive(), site);
        assertThat(drill.failures).isEmpty();
        assertThat(world.store.list(ObjectName.BRANCHES, ""))
                .noneMatch(object -> object.name().matches(".*v[12].*"));
    }

    @Test
    void aCopyByEtcdutlWithABumpGetsABranchToo() throws Exception {
        backUp(site);
        long revision = site.cluster.revision();
        ModelSite copy = world.elsewhere(site.cluster.restored(site.cluster.id, revision, revision + 1000));
        for (int round = 0; round < 2; round++) {
            writeAndBackUp(copy);
            writeAndBackUp(site);
        }
        requireDoubt(world.archive());
        new Approvals(world.archive()).accept(1, 0);
        requirePlain(world.archive(), site);
        assertThat(timelines()).hasSize(2);
    }

    @Test
    void aCopyThatOutlivesItsOriginalRaisesADoubtThatNoTimeEnds() throws Exception {
        backUp(site);
        ModelSite copy = copy(site);
        backUp(copy);
        writeAndBackUp(site);
        for (int month = 0; month < 3; month++) {
            world.scheduler.pass(Duration.ofDays(30));
            writeAndBackUp(copy);
            requireDoubt(world.archive());
        }
        requirePlain(world.archive().seenBy(site.cluster.id), site);
        requirePlain(world.archive().seenBy(copy.cluster.id), copy);
    }

    @Test
    void aLostSiteThatComesBackDoesNotWinByWritingOrByWaiting() throws Exception {
        backUp(site);
        World.Run recovery = serve(copy(site));
        world.scheduler.pass(Duration.ofMinutes(15));
        requireGreen(serve(site));
        requireDoubt(world.archive());

        recovery.close();
        world.scheduler.pass(Duration.ofMinutes(15));
        requireDoubt(world.archive());
        new Pruner(world.archive(), World.NO_FLAGS).drop(2, false);
        requirePlain(world.archive(), site);
    }

    @Test
    void anAcceptedRecoveryMovesToTheTrunkAndItsOriginalGoesOnInABranch() throws Exception {
        World.Run original = serve(site);
        ModelSite recovered = copy(site);
        World.Run recovery = serve(recovered);
        Instant inBranch = world.now();
        long revision = recovered.cluster.revision();
        accept(recovered);
        requirePlain(world.archive(), recovered);

        requireGreen(recovery);
        requireGreen(original);
        assertThat(inTrunk()).isEqualTo(recovered.cluster.id);
        requirePlain(world.archive(), recovered);
        Plan earlier = world.archive().plan(new Target.Time(inBranch), 0);
        assertThat(world.restore(world.archive(), earlier)).isEqualTo(recovered.cluster.keys(revision));
    }

    @Test
    void aBranchThatHasMovedExpiresAndADrillsStaysUntilItIsDropped() throws Exception {
        backUp(site);
        backUp(copy(site));
        ModelSite recovered = copy(site);
        backUp(recovered);
        accept(recovered);
        for (int week = 0; week < 9; week++) {
            writeAndBackUp(recovered);
            world.scheduler.pass(Duration.ofDays(7));
        }
        assertThat(timelines()).extracting(Timeline::id).containsExactly(2L, 4L);

        Pruner pruner = new Pruner(world.archive(), World.NO_FLAGS);
        assertThatThrownBy(() -> pruner.drop(4, false)).isInstanceOf(SettingsConflict.class);
        assertThat(pruner.drop(2, true).deleted())
                .isEqualTo(pruner.drop(2, false).deleted())
                .hasSize(1);
        assertThat(world.store.list(ObjectName.BRANCHES, "")).isEmpty();
        requirePlain(world.archive(), recovered);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMemberThatRestoresItselfGoesOnInTheTrunkAtOnce(boolean writerSurvives) throws Exception {
        World.Run writer = serve(site);
        if (!writerSurvives) writer.close();
        site.cluster = heir(site).cluster;
        Instant restored = world.now();
        requireGreen(writerSurvives ? writer : serve(site));
        assertThat(timelines().getLast().origin().time()).isBetween(restored, restored.plusSeconds(10));
        assertThat(inTrunk()).isEqualTo(site.cluster.id);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void twoWritersOfARestoredClusterBeginOneTimeline(boolean inTrunk) throws Exception {
        backUp(site);
        ModelSite copy = inTrunk ? heir(site) : copy(site);
        ModelSite slow = world.elsewhere(copy.cluster);
        slow.duringSnapshot = () -> world.scheduler.pass(Duration.ofSeconds(10));
        World.Run first = world.run(slow, world.keys, World.NO_FLAGS).serve();
        world.scheduler.pass(Duration.ofSeconds(1));
        backUp(copy);
        requireGreen(first);
        assertThat(timelines()).hasSize(2);
    }

    @Test
    void aRunWhoseTimelineEndsDuringItsSnapshotGoesOnInABranch() throws Exception {
        backUp(site);
        ModelSite recovered = copy(site);
        accept(recovered);
        World.Run recovery = world.run(recovered, world.keys, World.NO_FLAGS);
        site.duringSnapshot = () -> {
            site.duringSnapshot = () -> {};
            recovery.serve();
            world.scheduler.pass(Duration.ofSeconds(5));
        };
        assertThat(world.run(site, world.keys, World.NO_FLAGS).once(true)).isTrue();
        Promises.requireOwn(world, site);
        requirePlain(world.archive(), recovered);
    }

    @Test
    void aRestoreInPlaceWithoutAcceptIsABranch() throws Exception {
        World.Run writer = serve(site);
        long original = site.cluster.id;
        site.cluster = copy(site).cluster;
        requireGreen(writer);
        requireDoubt(world.archive());
        assertThat(inTrunk()).isEqualTo(original);
    }

    @Test
    void aConsentGoesToItsClusterAloneAndOutlastsTheOriginalsWrites() throws Exception {
        backUp(site);
        ModelSite drill = copy(site);
        backUp(drill);
        ModelSite recovered = copy(site);
        new Approvals(world.archive()).acceptRestored(recovered.cluster.id);
        writeAndBackUp(drill);
        writeAndBackUp(site);
        backUp(recovered);
        writeAndBackUp(site);
        requirePlain(world.archive(), recovered);
    }

    @Test
    void anAcceptedClusterWithoutABackupIsObjectedToAndARestoreWarnsOfIt() throws Exception {
        backUp(site);
        new Approvals(world.archive()).acceptRestored(0xc);
        assertThat(Ambiguity.objection(world.archive().catalog().tree())).contains("start the backup of cluster c");
        assertThat(world.archive().plan(new Target.Latest(), 0).warnings())
                .anyMatch(line -> line.contains("cluster c"));
        accept(site);
        assertThat(Ambiguity.objection(world.archive().catalog().tree())).isNull();
    }

    @Test
    void aTimelinesNumberAloneAcceptsNoDrillWhileAnotherRestoreAwaitsItsBackup() throws Exception {
        backUp(site);
        Plan plan = Check.present(world.archive().health().plan());
        backUp(copy(site));
        ModelSite recovered = copy(site);
        world.archive().restored(plan, plan.revision(), recovered.cluster.id);
        Approvals approvals = new Approvals(world.archive());
        assertThatThrownBy(() -> approvals.accept(2, 0)).hasMessageContaining("add --cluster");
        approvals.accept(3, 0);
        assertThat(world.archive().catalog().tree().awaited()).isEqualTo(recovered.cluster.id);
    }

    @Test
    void aConsentIsSpentSoThatAnEmptiedClusterCannotUseIt() throws Exception {
        backUp(site);
        accept(site);
        world.replace(site, new ModelCluster(site.cluster.id, 3));
        fail(site, world.keys);
    }

    @Test
    void aMembersOwnRestoreIsNoRulingOnItsOriginalEvenIfThatWasAcceptedAndTakesNoWrite() throws Exception {
        backUp(site);
        accept(site);
        ModelSite heir = heir(site);
        backUp(heir);
        requirePlain(world.archive(), heir);
        backUp(site);
        requireDoubt(world.archive());
    }

    @Test
    void aClusterThatWasAcceptedAgainAfterItsMoveIsNotPassedOverWhenItReturns() throws Exception {
        backUp(site);
        ModelSite recovered = copy(site);
        for (int round = 0; round < 2; round++) {
            backUp(recovered);
            accept(recovered);
        }
        backUp(heir(recovered));
        backUp(recovered);
        requireDoubt(world.archive());
        assertThat(timelines().getLast().origin().parent()).isEqualTo(3);
    }

    @Test
    void aDroppedDrillThatReturnsGetsANewNumberAndNeedsANewRuling() throws Exception {
        backUp(site);
        ModelSite drill = copy(site);
        backUp(drill);
        accept(site);
        new Pruner(world.archive(), World.NO_FLAGS).drop(2, false);
        backUp(drill);
        assertThat(timelines()).extracting(Timeline::id).containsExactly(1L, 3L);
        requireDoubt(world.archive());
    }

    @Test
    void aDrillThatRestoresItselfDoesNotTakeTheTrunk() throws Exception {
        backUp(site);
        ModelSite drill = copy(site);
        backUp(drill);
        accept(site);
        backUp(heir(drill));
        requireDoubt(world.archive());
        assertThat(inTrunk()).isEqualTo(site.cluster.id);
    }

    @Test
    void aRecoveryWhereADrillRanDoesNotInheritTheDrillsPast() throws Exception {
        backUp(site);
        ModelSite standby = copy(site);
        backUp(standby);
        writeAndBackUp(site);
        Instant beforeTheLoss = world.now();
        standby.cluster = copy(site).cluster;
        backUp(standby);
        accept(standby);
        backUp(standby);
        assertThat(world.archive().plan(new Target.Time(beforeTheLoss), 0).timeline())
                .isOne();
    }

    @Test
    void aCopyFromAnotherStoreTakesNoBranchsNumber() throws Exception {
        backUp(site);
        backUp(copy(site));
        Archive second = new Archive(new MemoryStore(world::now), Archive.Settings.plain());
        new Copier(world.archive(), second, 1).copy(-1, Instant.MIN);
        ModelSite recovered = copy(site);
        for (StoredObject object : world.store.list("", "")) world.store.delete(object.name());
        backUp(recovered);
        new Copier(world.archive(), second, 1).copy(-1, Instant.MIN);
        assertThat(second.catalog().timelines()).extracting(Timeline::id).containsExactly(1L, 2L, 3L);
    }

    @Test
    void aCopyOfTheStoreHasItsBranchesDoubtsAndConsents() throws Exception {
        backUp(site);
        ModelSite recovered = copy(site);
        backUp(recovered);
        Archive second = new Archive(
                new MemoryStore(world::now), new Archive.Settings(Codec.GZIP, () -> world.keys, "", world::now));
        Copier copier = new Copier(world.archive(), second, 1);
        copier.copy(-1, Instant.MIN);
        requireDoubt(second);
        accept(recovered);
        for (int round = 0; round < 2; round++) {
            copier.copy(-1, Instant.MIN);
            requirePlain(second, recovered);
            writeAndBackUp(recovered);
        }
    }

    @Test
    void aCopyWithoutTheStoresKeyStoresNothing() throws Exception {
        backUp(site);
        assertThat(fail(copy(site), Keyring.NONE).getFirst()).contains("--encryption-key-file");
        assertThat(world.store.list(ObjectName.BRANCHES, "")).isEmpty();
    }

    @Test
    void aDrillsServiceDoesNotFillAnEmptiedTrunk() throws Exception {
        backUp(site);
        World.Run drill = serve(copy(site));
        for (StoredObject object : world.store.list("", "")) world.store.delete(object.name());
        requireGreen(drill);
        requireDoubt(world.archive());
        backUp(site);
        assertThat(inTrunk()).isEqualTo(site.cluster.id);
    }
}
