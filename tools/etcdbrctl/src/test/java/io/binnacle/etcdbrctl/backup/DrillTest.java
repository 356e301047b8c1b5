package io.binnacle.etcdbrctl.backup;

import static io.binnacle.etcdbrctl.backup.WriterTest.backUp;
import static io.binnacle.etcdbrctl.backup.WriterTest.fail;
import static io.binnacle.etcdbrctl.backup.WriterTest.requireGreen;
import static io.binnacle.etcdbrctl.backup.WriterTest.serve;
import static io.binnacle.etcdbrctl.backup.WriterTest.timelines;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.archive.Archive;
import io.binnacle.archive.Copier;
import io.binnacle.archive.catalog.Plan;
import io.binnacle.archive.catalog.Rival;
import io.binnacle.archive.catalog.Target;
import io.binnacle.base.Check;
import io.binnacle.objects.MemoryStore;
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

    private static ModelSite copy(World world, ModelSite site) throws IOException, InterruptedException {
        return copy(world, site, 0xc, 1000, true);
    }

    private static ModelSite copy(World world, ModelSite site, long id, long bump, boolean recorded)
            throws IOException, InterruptedException {
        Plan plan = Check.present(world.archive().health().plan());
        ModelSite copy = world.elsewhere(site.cluster.restored(id, plan.revision(), plan.revision() + bump));
        if (recorded) world.archive().restored(plan, plan.revision() + bump, id);
        world.write(copy);
        return copy;
    }

    @ParameterizedTest
    @CsvSource({"0xc, 1000, true, 0", "0xc, 0, true, 2", "0xa, 1000, true, -2", "0xa, 0, true, 0", "0xa, 1000, false, 2"
    })
    void aCopyOfAnIdleClusterIsRefusedAndShownUntilItIsGone(long id, long bump, boolean recorded, int skewHours)
            throws InterruptedException {
        WriterTest.play(temp, (world, site) -> {
            World.Run original = serve(world, site);
            ModelSite copy = copy(world, site, id, bump, recorded);
            copy.clockError = Duration.ofHours(skewHours);
            World.Run drill = serve(world, copy);
            world.scheduler.pass(Rival.PRESENCE);
            assertThat(drill.failures.getLast()).contains("is a copy");
            assertThat(world.archive().profile().presentRivals()).hasSize(1);
            assertThat(original.readiness.isGreen()).isTrue();
            drill.close();
            world.scheduler.pass(Rival.PRESENCE);
            requireGreen(world, original);
            assertThat(world.archive().profile().presentRivals()).isEmpty();
            assertThat(timelines(world)).hasSize(1);
        });
    }

    @Test
    void aCopyOutlivesItsOriginalWithoutTakingTheStoreUntilItIsAccepted() throws InterruptedException {
        WriterTest.play(temp, (world, site) -> {
            World.Run original = serve(world, site);
            ModelSite copy = copy(world, site);
            fail(world, copy, world.keys);
            original.close();
            world.scheduler.pass(Duration.ofDays(30));
            assertThat(fail(world, copy, world.keys).getFirst()).contains("is a copy", "accept --timeline 2");
            world.archive().accept(2);
            backUp(world, copy);
            assertThat(world.archive().profile().presentRivals()).isEmpty();
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aTimerIsGivenTheTimeForItsNextRun(boolean lives) throws InterruptedException {
        WriterTest.play(temp, (world, site) -> {
            backUp(world, site);
            world.scheduler.pass(Duration.ofHours(1));
            backUp(world, site);
            ModelSite copy = copy(world, site);
            assertThat(fail(world, copy, world.keys).getFirst()).contains("may still live", "accept --timeline 2");
            world.scheduler.pass(Duration.ofHours(1));
            fail(world, copy, world.keys);
            if (lives) backUp(world, site);
            world.scheduler.pass(Duration.ofHours(1));
            assertThat(serve(world, copy).readiness.isGreen()).isEqualTo(!lives);
        });
    }

    @Test
    void aRecoveryGoesOnByItselfAlthoughTheOldWriterHadTheLastWord() throws InterruptedException {
        WriterTest.play(temp, (world, site) -> {
            World.Run old = serve(world, site);
            ModelSite recovered = copy(world, site);
            requireGreen(world, old);
            World.Run next =
                    world.run(recovered, world.keys, WriterTest.NO_FLAGS).serve();
            world.scheduler.pass(Duration.ofSeconds(5));
            old.close();
            requireGreen(world, next);
            assertThat(next.failures).isEmpty();
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRecoveryInPlaceDoesNotWait(boolean writerSurvives) throws InterruptedException {
        WriterTest.play(temp, (world, site) -> {
            World.Run writer = serve(world, site);
            if (!writerSurvives) writer.close();
            site.cluster = copy(world, site).cluster;
            Instant restored = world.now();
            requireGreen(world, writerSurvives ? writer : serve(world, site));
            assertThat(timelines(world).getLast().origin().time()).isBetween(restored, restored.plusSeconds(10));
        });
    }

    @ParameterizedTest
    @CsvSource({"0xc, true, 2", "0xc, true, 3", "0xa, false, 3"})
    void anOriginalThatComesBackStopsPruningAndBlindRestoresUntilSomeoneChooses(long id, boolean recorded, int chosen)
            throws InterruptedException {
        WriterTest.play(temp, (world, site) -> {
            backUp(world, site);
            world.write(site);
            backUp(world, site);
            ModelSite copy = copy(world, site, id, 1000, recorded);
            backUp(world, copy);
            Archive second = new Archive(new MemoryStore(world::now), Archive.Settings.plain());
            new Copier(world.archive(), second, 1).copy(-1, Instant.MIN);
            assertThat(fail(world, site, world.keys).getFirst()).contains("accept --timeline 3");
            new Copier(world.archive(), second, 1).copy(-1, Instant.MIN);
            assertThat(second.catalog().takeover()).isNotNull();
            assertThatThrownBy(() -> world.archive().plan(new Target.Latest(), 0, Set.of()))
                    .hasMessageContainingAll(
                            "may be of a copy",
                            "restore with --timeline 1",
                            "accept --timeline 2",
                            "accept --timeline 3");
            for (int day = 0; day < 9; day++) {
                world.scheduler.pass(Duration.ofDays(1));
                fail(world, copy, world.keys);
            }
            assertThat(world.archive().plan(new Target.Latest(), 1, Set.of()).revision())
                    .isEqualTo(site.cluster.revision());
            world.archive().accept(chosen);
            World.Run winner = serve(world, chosen == 2 ? copy : site);
            fail(world, chosen == 2 ? site : copy, world.keys);
            requireGreen(world, winner);
        });
    }

    @Test
    void anEmptiedClusterWithTheOriginalsIdPutsNoRecoveryInDoubt() throws InterruptedException {
        WriterTest.play(temp, (world, site) -> {
            backUp(world, site);
            ModelSite recovered = copy(world, site);
            backUp(world, recovered);
            world.replace(site, new ModelCluster(site.cluster.id, 3));
            for (int writes = 0; writes < 5; writes++) world.write(site);
            fail(world, site, world.keys);
            backUp(world, recovered);
        });
    }
}
