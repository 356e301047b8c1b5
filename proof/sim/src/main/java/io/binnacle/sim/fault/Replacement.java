package io.binnacle.sim.fault;

import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.World;
import java.util.SplittableRandom;

/**
 * Removes a member and adds a new one on a new machine, either as a learner that is then promoted or directly as a
 * voter.
 */
final class Replacement {

    private final World world;
    private final Operator operator;
    private final Host old;
    private final long oldId;
    private final boolean learner;
    private final Runnable done;

    Replacement(World world, Cluster cluster, SplittableRandom random, Host old, long oldId, Runnable done) {
        this.world = world;
        this.operator = new Operator(world, cluster, random);
        this.old = old;
        this.oldId = oldId;
        this.learner = random.nextInt(3) > 0;
        this.done = done;
    }

    void begin() {
        operator.remove(
                old,
                oldId,
                () -> operator.add(learner, (fresh, id) -> {
                    if (learner) {
                        operator.promote(id, () -> replacedBy(fresh));
                    } else {
                        replacedBy(fresh);
                    }
                }));
    }

    private void replacedBy(Host fresh) {
        world.note("host " + fresh.number() + " has replaced host " + old.number());
        done.run();
    }
}
