package io.binnacle.sim.world;

import io.binnacle.io.Agent;
import io.binnacle.io.Waker;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A thread of a process: agents that take turns when woken, when they had work, or when their time has come. A turn
 * costs a little time, one with a slow disk more; now and then only one agent gets a turn, so that hand-overs are seen
 * half done. An agent can be held up while the others go on.
 */
final class Seat implements Waker {

    private static final long TURN_NANOS_MAX = 40_000;
    private static final int ONE_ONLY = 5;

    private final World world;
    private final Life life;
    private final int number;
    private final List<? extends Agent> agents;
    private final SplittableRandom random;
    /** True times until which agents get no turn. */
    private final long[] heldUntilNanos;
    /** The turn that counts; earlier ones that are still queued are void. */
    private long ticket;

    private long dueNanos = Long.MAX_VALUE;
    private long busyUntilNanos;
    private boolean inTurn;

    Seat(World world, Life life, int number, List<? extends Agent> agents, SplittableRandom random) {
        this.world = world;
        this.life = life;
        this.number = number;
        this.agents = List.copyOf(agents);
        this.random = random;
        this.heldUntilNanos = new long[agents.size()];
    }

    /** An agent stands still for some time, if it has its turns here. */
    void hold(Agent agent, long nanos) {
        int at = agents.indexOf(agent);
        if (at >= 0) heldUntilNanos[at] = world.now() + nanos;
    }

    /** All agents go on. */
    void release() {
        Arrays.fill(heldUntilNanos, 0);
        wake();
    }

    @Override
    public void wake() {
        due(Math.max(world.now(), busyUntilNanos) + random.nextLong(TURN_NANOS_MAX));
    }

    /** The disk made this thread wait. */
    void delay(long nanos) {
        busyUntilNanos = Math.max(busyUntilNanos, world.now()) + nanos;
    }

    private void due(long nanos) {
        if (nanos >= dueNanos) return;
        dueNanos = nanos;
        long mine = ++ticket;
        world.at(nanos, () -> turn(mine));
    }

    private void turn(long mine) {
        if (mine != ticket || life.ended()) return;
        dueNanos = Long.MAX_VALUE;
        if (inTurn) return; // a large entry is being applied, which is followed by another turn
        if (life.host().pausedUntilNanos() > world.now()) {
            due(life.host().pausedUntilNanos());
            return;
        }
        inTurn = true;
        int work = life.step(this, this::work);
        inTurn = false;
        if (life.ended()) return;
        world.trace().event(world.now(), number, work, life.host().number());
        if (work > 0) {
            wake();
        } else {
            due(Math.max(deadline(), busyUntilNanos));
        }
        life.turned();
    }

    private int work() throws Exception {
        boolean whole = agents.size() == 1 || random.nextInt(ONE_ONLY) != 0;
        if (!whole) return 1 + work(random.nextInt(agents.size()));
        int work = 0;
        for (int at = 0; at < agents.size() && !life.ending(); at++) work += work(at);
        return work;
    }

    private int work(int agent) throws Exception {
        return isHeld(agent) ? 0 : agents.get(agent).doWork();
    }

    private boolean isHeld(int agent) {
        return heldUntilNanos[agent] > world.now();
    }

    private long deadline() {
        long earliest = Long.MAX_VALUE;
        long released = Long.MAX_VALUE;
        for (int at = 0; at < agents.size(); at++) {
            if (isHeld(at)) {
                released = Math.min(released, heldUntilNanos[at]);
            } else {
                earliest = Math.min(earliest, agents.get(at).nextDeadlineNanos());
            }
        }
        return Math.min(released, life.host().clock().trueNanosOf(earliest));
    }
}
