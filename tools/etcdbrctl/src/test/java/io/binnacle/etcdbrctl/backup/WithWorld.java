package io.binnacle.etcdbrctl.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.format.Keyring;
import io.binnacle.base.Seed;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test a {@link World}, and a site there with three members and three writes. */
abstract class WithWorld {
    World world;
    ModelSite site;

    @RegisterExtension
    final TestExecutionExceptionHandler withTrace = (_, failure) -> {
        throw world.traced(failure);
    };

    @BeforeEach
    final void begin(@TempDir Path temp) throws IOException, InterruptedException {
        world = new World(Seed.value(), temp);
        site = world.sites.getFirst();
        write(site, 3);
    }

    @AfterEach
    final void nothingHasCrashed() throws IOException {
        try (World ending = world) {
            assertThat(ending.crashes).isEmpty();
        }
    }

    final void write(ModelSite at, int revisions) throws InterruptedException {
        for (int done = 0; done < revisions; done++) world.write(at);
    }

    final World.Run backUp(ModelSite at) throws IOException, InterruptedException {
        World.Run run = world.run(at, world.keys, World.NO_FLAGS);
        assertThat(run.once(false)).isTrue();
        Promises.requireOwn(world, at);
        return run;
    }

    /** Returns the failures. The run may have tried another member before it ended, so one may repeat. */
    final List<String> fail(ModelSite at, Keyring keys) throws IOException, InterruptedException {
        World.Run run = world.run(at, keys, World.NO_FLAGS);
        assertThat(run.once(false)).isFalse();
        assertThat(run.failures).isNotEmpty();
        return run.failures;
    }

    final World.Run serve(ModelSite at) throws IOException, InterruptedException {
        World.Run service = world.run(at, world.keys, World.NO_FLAGS).serve();
        world.scheduler.pass(World.SETTLING);
        return service;
    }

    final void requireGreen(World.Run service) throws IOException, InterruptedException {
        write(service.site, 1);
        world.scheduler.pass(World.SETTLING);
        assertThat(service.readiness.isGreen()).isTrue();
        Promises.requireOwn(world, service.site);
    }

    final List<Timeline> timelines() throws IOException {
        return world.archive().catalog().timelines();
    }
}
