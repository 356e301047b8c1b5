package io.binnacle.sim;

import io.binnacle.base.Check;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Life;
import io.binnacle.sim.world.Violation;
import io.binnacle.sim.world.World;

/** Checks that members let go of calls, watchers, timers, pins and queued work once their clients are gone. */
final class Leftovers {

    /** Longer than any timeout of a request. */
    private static final long WAIT_NANOS_MAX = 30_000_000_000L;

    private static final long STEP_NANOS = 70_000_000L;

    private Leftovers() {}

    /** Waits for a moment at which the host's process holds nothing. Its periodic duties hold things only briefly. */
    static void check(World world, Host host) {
        long deadline = world.now() + WAIT_NANOS_MAX;
        Life life = Check.present(host.life());
        while (!life.held().isEmpty()) {
            if (world.now() > deadline) {
                throw new Violation(
                        "leftovers", "host " + host.number() + " has no clients but still holds " + life.held());
            }
            world.runUntil(world.now() + STEP_NANOS);
        }
    }
}
