package io.binnacle.sim.client;

import java.util.ArrayList;
import java.util.List;

/** The periods in which the cluster definitely had a database-full alarm. */
public final class SpaceLog {

    /** The period, in true time, from when a client learned of the alarm until a disarm was requested. */
    public record Full(long fromNanos, long untilNanos) {}

    private final List<Full> times = new ArrayList<>();
    private boolean full;
    private boolean doubted;

    /** Whether a client is still freeing space. */
    public boolean isFull() {
        return full;
    }

    void full(boolean now) {
        full = now;
    }

    /** Says that a member has asked to disarm. Its request may arrive at any time, so no later period is certain. */
    public void doubt() {
        doubted = true;
    }

    /** Adds a finished period. */
    public void add(Full time) {
        if (!doubted) times.add(time);
    }

    /** All finished periods, in order. */
    public List<Full> times() {
        return times;
    }
}
