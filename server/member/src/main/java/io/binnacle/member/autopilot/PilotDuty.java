package io.binnacle.member.autopilot;

import io.binnacle.io.Agent;

/**
 * The core agent that lets a pilot look once per period, and take at most one action.
 *
 * @param <O> what the pilot observes
 * @param <D> what it decides
 */
public final class PilotDuty<O, D extends Decision> implements Agent {

    private final String name;
    private final Autopilot autopilot;
    private final long periodNanos;
    private final Pilot<O, D> pilot;

    private long dueNanos;

    /** The first period begins now. */
    public PilotDuty(String name, Autopilot autopilot, long periodNanos, Pilot<O, D> pilot) {
        this.name = name;
        this.autopilot = autopilot;
        this.periodNanos = periodNanos;
        this.pilot = pilot;
        this.dueNanos = autopilot.clock().nanoTime() + periodNanos;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public int doWork() {
        long now = autopilot.clock().nanoTime();
        if (now - dueNanos < 0 && !pilot.isUrgent()) return 0;
        dueNanos = now + periodNanos;
        D decision = pilot.decide(pilot.observe());
        if (decision != null && autopilot.take(decision.action(), decision.reason())) pilot.act(decision);
        pilot.looked();
        return 1;
    }

    @Override
    public long nextDeadlineNanos() {
        return dueNanos;
    }
}
