package io.binnacle.sim.world;

import io.binnacle.io.Agent;
import io.binnacle.io.Waker;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A simulated thread whose agents take a turn when woken, after doing work, or when their timer is due. A turn takes a
 * little time, and more with a slow disk. Occasionally only one agent gets a turn, which exposes half-finished
 * handoffs. One agent can be stalled while the others keep running.
 */
final class Seat implements Waker {

    private static final long TURN_NANOS_MAX = 40_000;
    private static final int ONE_ONLY = 5;

    private final World world;
    private final Life life;
    private final int number;
    private final List<? extends Agent> agents;
    private final SplittableRandom random;
    /** The true time until which each agent is stalled. */
    private final long[] heldUntilNanos;

    private final Runnable turn = this::turn;
    /** When the next turn is due; events queued for other times are ignored. */
    private long dueNanos = Long.MAX_VALUE;
    /** The deadline last queued. It rarely changes between turns, and one event for it is enough. */
    private long alarmNanos;

    private long busyUntilNanos;
    /** The agent that goes on after the thread has waited for the disk; 0 between two cycles. */
    private int next;

    private boolean inTurn;

    Seat(World world, Life life, int number, List<? extends Agent> agents, SplittableRandom random) {
        this.world = world;
        this.life = life;
        this.number = number;
        this.agents = List.copyOf(agents);
        this.random = random;
        this.heldUntilNanos = new long[agents.size()];
    }

    /** Stalls an agent for the given time, if it runs on this thread. */
    void hold(Agent agent, long nanos) {
        int at = agents.indexOf(agent);
        if (at >= 0) heldUntilNanos[at] = world.now() + nanos;
    }

    /** Resumes all agents. */
    void release() {
        Arrays.fill(heldUntilNanos, 0);
        wake();
    }

    @Override
    public void wake() {
        due(Math.max(world.now(), busyUntilNanos) + random.nextLong(TURN_NANOS_MAX));
    }

    /** Accounts for time this thread spent waiting on the disk, and returns when the wait ends. */
    long delay(long nanos) {
        busyUntilNanos = Math.max(busyUntilNanos, world.now()) + nanos;
        return busyUntilNanos;
    }

    private void due(long nanos) {
        if (nanos >= dueNanos) return;
        dueNanos = Math.max(nanos, world.now());
        world.at(dueNanos, turn);
    }

    private void sleepUntil(long nanos) {
        if (nanos >= dueNanos) return;
        if (nanos == alarmNanos && nanos > world.now()) {
            dueNanos = nanos;
        } else {
            alarmNanos = nanos;
            due(nanos);
        }
    }

    private void turn() {
        if (world.now() != dueNanos || life.ended()) return;
        dueNanos = Long.MAX_VALUE;
        if (inTurn) return; // applying a large entry; another turn follows it
        if (life.host().pausedUntilNanos() > world.now()) {
            due(life.host().pausedUntilNanos());
            return;
        }
        if (busyUntilNanos > world.now()) {
            due(busyUntilNanos);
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
            sleepUntil(Math.max(deadline(), busyUntilNanos));
        }
        life.turned();
    }

    private int work() throws Exception {
        boolean whole = next > 0 || agents.size() == 1 || random.nextInt(ONE_ONLY) != 0;
        if (!whole) return 1 + work(random.nextInt(agents.size()));
        int work = 0;
        boolean resumed = next > 0;
        while (next < agents.size() && !life.ending()) {
            work += work(next++);
            if (busyUntilNanos > world.now()) return work + 1;
        }
        next = 0;
        return resumed ? work + 1 : work; // the agents before the wait may have been woken since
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
