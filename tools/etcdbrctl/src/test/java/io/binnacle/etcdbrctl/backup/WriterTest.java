package io.binnacle.etcdbrctl.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.archive.Consents;
import io.binnacle.archive.RetentionRequest;
import io.binnacle.archive.catalog.Plan;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.format.Keyring;
import io.binnacle.archive.journal.Tip;
import io.binnacle.base.Check;
import io.binnacle.base.Seed;
import io.binnacle.objects.StoredObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Single accidents, played on the real writer in a {@link World}. */
class WriterTest {
    static final RetentionRequest NO_FLAGS = RetentionRequest.none(RetentionRequest.Caller.ONE_OFF);

    @FunctionalInterface
    interface Story {
        void tell(World world, ModelSite site) throws IOException, InterruptedException;
    }

    private final Path temp;

    WriterTest(@TempDir Path temp) {
        this.temp = temp;
    }

    private void play(Story story) throws InterruptedException {
        play(temp, story);
    }

    /** The site has three members, and three writes. */
    static void play(Path temp, Story story) throws InterruptedException {
        World.play(Seed.value(), temp, world -> {
            ModelSite site = world.sites.getFirst();
            write(world, site, 3);
            story.tell(world, site);
            assertThat(world.crashes).isEmpty();
            return world;
        });
    }

    private static void write(World world, ModelSite site, int revisions) throws InterruptedException {
        for (int done = 0; done < revisions; done++) world.write(site);
    }

    static World.Run backUp(World world, ModelSite site) throws IOException, InterruptedException {
        World.Run run = world.run(site, world.keys, NO_FLAGS);
        assertThat(run.once(false)).isTrue();
        Promises.requireOwn(world, site);
        return run;
    }

    /** Returns the failures. The run may have tried another member before it ended, so one may repeat. */
    static List<String> fail(World world, ModelSite site, Keyring keys) throws IOException, InterruptedException {
        World.Run run = world.run(site, keys, NO_FLAGS);
        assertThat(run.once(false)).isFalse();
        assertThat(run.failures).isNotEmpty();
        return run.failures;
    }

    static World.Run serve(World world, ModelSite site) throws IOException, InterruptedException {
        World.Run service = world.run(site, world.keys, NO_FLAGS).serve();
        world.scheduler.pass(World.SETTLING);
        return service;
    }

    static void requireGreen(World world, World.Run service) throws IOException, InterruptedException {
        write(world, service.site, 1);
        world.scheduler.pass(World.SETTLING);
        assertThat(service.readiness.isGreen()).isTrue();
        Promises.requireOwn(world, service.site);
    }

    static List<Timeline> timelines(World world) throws IOException {
        return world.archive().catalog().timelines();
    }

    @Test
    void ofTwoClustersTheSecondIsRefusedUntilItIsAcceptedAndThenTheFirstGoesOnBesideIt() throws InterruptedException {
        play((world, site) -> {
            World.Run first = serve(world, site);
            World.Run second = serve(world, world.sites.getLast());
            requireGreen(world, first);
            assertThat(second.readiness.isGreen()).isFalse();
            assertThat(second.failures.getLast()).contains("its id is b, not a", "accept --timeline 2");
            assertThat(world.archive().profile().members()).isEqualTo(3);

            new Consents(world.archive()).accept(2, 0);
            requireGreen(world, second);
            assertThat(first.readiness.isGreen()).isTrue();
            assertThat(timelines(world)).hasSize(3);
            assertThat(world.archive().profile().members()).isOne();
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"went back", "differs from the stored one", "are not the stored ones"})
    void aClusterThatIsMadeAnewWithItsOldIdStoresNothingAndShowsAsRefused(String difference)
            throws InterruptedException {
        play((world, site) -> {
            backUp(world, site);
            List<StoredObject> stored = world.store.list("v2/", "");
            world.replace(site, new ModelCluster(site.cluster.id, 3));
            if (!difference.startsWith("went")) write(world, site, 6);
            if (difference.startsWith("are")) site.cluster.compactRevision = 6;

            assertThat(fail(world, site, world.keys)).allMatch(line -> line.contains(difference));
            assertThat(world.store.list("v2/", "")).isEqualTo(stored);
            assertThat(world.archive().catalog().lineage().objection()).contains("accept --timeline 2 --cluster a");
        });
    }

    @Test
    void theSameClusterGoesOnAfterAGap() throws InterruptedException {
        play((world, site) -> {
            backUp(world, site);
            write(world, site, 3);
            site.cluster.compactRevision = 6;
            backUp(world, site);
            assertThat(timelines(world)).hasSize(1);
        });
    }

    /** Twenty writes take longer than a period, so a whole delta precedes the base. */
    @ParameterizedTest
    @CsvSource({"0, 3", "2, 0", "2, 3", "20, 20"})
    void deltasFollowABaseWhoseRevisionIsCompactedBeforeItArrives(int before, int during) throws InterruptedException {
        play((world, site) -> {
            site.beforeSnapshot = () -> write(world, site, before);
            site.duringSnapshot = () -> writeAndCompact(world, site, during);
            assertThat(backUp(world, site).failures).isEmpty();

            writeAndCompact(world, site, 3);
            assertThat(backUp(world, site).failures).isEmpty();
            assertThat(timelines(world).getFirst().bases()).hasSize(2);
        });
    }

    private static void writeAndCompact(World world, ModelSite site, int revisions) throws InterruptedException {
        write(world, site, revisions);
        site.cluster.compactRevision = site.cluster.revision();
    }

    @Test
    void aBaseIsStoredAlthoughTheWatchFailsWhileItIsFetched() throws InterruptedException {
        play((world, site) -> {
            site.duringSnapshot = () -> {
                site.duringSnapshot = () -> {};
                site.cluster.write("unseen");
                site.cluster.write("compacted");
                site.cluster.compactRevision = site.cluster.revision();
                world.write(site);
            };
            backUp(world, site);
            assertThat(timelines(world).getFirst().bases()).hasSize(2);
        });
    }

    @Test
    void aRestoreGoesOnByItselfEvenIfARehearsalWasRecordedAfterIt() throws InterruptedException {
        play((world, site) -> {
            backUp(world, site);
            Plan plan = Check.present(world.archive().health().plan());
            write(world, site, 2);
            backUp(world, site);
            world.replace(site, site.cluster.restored(0xc, 4, 4));
            world.archive().restored(plan, 4, 0xc);
            world.archive().restored(plan, 1000, 0xd);

            backUp(world, site);
            assertThat(timelines(world)).hasSize(2);
        });
    }

    @Test
    void aRestoreWithoutARecordBeginsATimeline() throws InterruptedException {
        play((world, site) -> {
            backUp(world, site);
            write(world, site, 2);
            backUp(world, site);
            world.replace(site, site.cluster.restored(site.cluster.id, 4, 1000));

            backUp(world, site);
            assertThat(timelines(world)).extracting(Timeline::last).containsExactly(6L, 1000L);
        });
    }

    @Test
    void aDamagedFollowerIsOutvotedAndAnotherMemberIsUsed() throws InterruptedException {
        play((world, site) -> {
            site.cluster.damaged = 0;
            assertThat(backUp(world, site).failures)
                    .singleElement()
                    .asString()
                    .contains("the data of a0 differs from that of a1 and a2");
        });
    }

    @Test
    void twoMembersThatDisagreeGiveABaseThatFailsItsVerification() throws InterruptedException {
        play((world, site) -> {
            world.replace(site, new ModelCluster(0xa, 2));
            write(world, site, 1);
            site.cluster.damaged = 0;
            assertThat(fail(world, site, world.keys).getFirst()).contains("HashKV at revision 2");
            assertThat(world.archive().health().restorable()).isFalse();
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "v2/", "binnacle/"})
    void aServiceWhoseObjectsVanishSaysSoAndTakesANewBase(String folder) throws InterruptedException {
        play((world, site) -> {
            World.Run service = serve(world, site);
            for (StoredObject object : world.store.list(folder, "")) world.store.delete(object.name());
            requireGreen(world, service);
            assertThat(world.trace).anyMatch(line -> line.contains("failed to") || line.contains("has lost"));
        });
    }

    @Test
    void anIdleClustersBaseFromAClockThatWasAheadIsReplacedOnce() throws InterruptedException {
        play((world, site) -> {
            world.clockError = Duration.ofDays(60);
            backUp(world, site);
            world.clockError = Duration.ZERO;
            world.store.put(world.store.list("v2/", "").getFirst().name(), new byte[0]);

            assertThat(serve(world, site).readiness.isGreen()).isTrue();
            assertThat(world.trace)
                    .filteredOn(line -> line.contains("saved v2/Full"))
                    .hasSize(2);
        });
    }

    @Test
    void aStrangerIsRefusedAlthoughTheNewestObjectIsLost() throws InterruptedException {
        play((world, site) -> {
            backUp(world, site);
            write(world, site, 1);
            backUp(world, site);
            world.store.delete(world.store.list("v2/", "").getLast().name());
            world.replace(site, new ModelCluster(site.cluster.id, site.cluster.size));
            write(world, site, 8);
            site.cluster.compactRevision = site.cluster.revision();

            assertThat(fail(world, site, world.keys)).anyMatch(line -> line.contains("accept --timeline 2"));
        });
    }

    @Test
    void aServiceDoesNotContinueTheTimelineThatAnotherClusterBeganInItsEmptiedStore() throws InterruptedException {
        play((world, site) -> {
            ModelSite other = world.sites.getLast();
            write(world, other, 3);
            World.Run service = serve(world, site);
            world.scheduler.pass(Duration.ofSeconds(7)); // between two audits, which would fill the store again
            for (StoredObject object : world.store.list("", "")) world.store.delete(object.name());
            backUp(world, other);
            write(world, site, 1);
            world.scheduler.pass(World.SETTLING);

            assertThat(service.readiness.isGreen()).isFalse();
            Promises.requireOwn(world, other);
        });
    }

    @Test
    void anEmptyObjectIsDamagedEvenWithoutItsRecord() throws InterruptedException {
        play((world, site) -> {
            backUp(world, site);
            world.store.put(world.store.list("v2/", "").getFirst().name(), new byte[0]);
            for (StoredObject record : world.store.list("binnacle/", "")) world.store.delete(record.name());

            assertThat(world.archive().health().restorable()).isFalse();
            backUp(world, site);
        });
    }

    @Test
    void recordsThatOutliveTheirTimelineDoNotSpoilTheNext() throws InterruptedException {
        play((world, site) -> {
            serve(world, site).close();
            List<StoredObject> objects = world.store.list("", "");
            String newest = world.store.list("binnacle/journal/", "").getLast().name();
            for (StoredObject object : objects) {
                if (!object.name().equals(newest)) world.store.delete(object.name());
            }
            backUp(world, world.sites.getLast());
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "v2/"})
    void aRunWhoseObjectsCannotBeFoundAgainFails(String folder) throws InterruptedException {
        play((world, site) -> {
            world.dropped = folder;
            fail(world, site, world.keys);
            assertThat(serve(world, site).readiness.isGreen()).isFalse();
        });
    }

    @Test
    void aRunWithoutTheKeyBlamesTheKeyAndGoesOnOnlyWhenItIsGivenUp() throws InterruptedException {
        play((world, site) -> {
            backUp(world, site);
            List<String> stored = world.store.names();
            assertThat(fail(world, site, Keyring.NONE)).allMatch(line -> line.contains("--encryption-key-file"));
            assertThat(world.store.names()).isEqualTo(stored);

            new Consents(world.archive()).acceptOtherKey();
            assertThat(world.run(site, Keyring.NONE, NO_FLAGS).once(false)).isTrue();
        });
    }

    @Test
    void aScratchDirectoryThatIsDeletedIsMadeAgain() throws InterruptedException {
        play((world, site) -> {
            World.Run service = serve(world, site);
            world.removeScratch();
            requireGreen(world, service);
        });
    }

    @Test
    void dutiesThatWerePlannedByAClockThatWasAheadResumeWhenItIsSetBack() throws InterruptedException {
        play((world, site) -> {
            World.Run service = serve(world, site);
            world.clockError = Duration.ofDays(60);
            requireGreen(world, service);
            world.clockError = Duration.ZERO;
            Instant corrected = world.now();
            requireGreen(world, service);

            Tip tip = Check.present(world.archive().tip());
            assertThat(Check.present(tip.delta()).time()).isBetween(corrected, world.now());
            assertThat(Check.present(tip.base()).time()).isBetween(corrected, world.now());
        });
    }
}
