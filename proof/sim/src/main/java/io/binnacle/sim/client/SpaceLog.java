package io.binnacle.sim.client;

import java.util.ArrayList;
import java.util.List;

/** When the cluster surely had the alarm of a full database. */
public final class SpaceLog {

    /** From when a client knew of the alarm until somebody asked for its end, true times. */
    public record Full(long fromNanos, long untilNanos) {}

    private final List<Full> times = new ArrayList<>();
    private boolean full;

    /** Whether somebody is still making room. */
    public boolean isFull() {
        return full;
    }

    void full(boolean now) {
        full = now;
    }

    /** Adds a time that is over. */
    public void add(Full time) {
        times.add(time);
    }

    /** All that are over, in order. */
    public List<Full> times() {
        return times;
    }
}
