package io.binnacle.sim.client;

import java.util.ArrayList;
import java.util.List;

/** When a user surely had a right, and when he surely had not. */
public final class RightsLog {

    /** What the keys begin with that are only touched by virtue of that right. */
    public static final String KEYS = "allowed/";

    /**
     * A time in which the right did not change.
     *
     * @param had whether there was one
     * @param fromNanos when its beginning was known, true time
     * @param untilNanos when somebody began to end it
     * @param afterRevision the first revision behind this one lies within
     * @param lastRevision the last one that surely does
     */
    public record Period(boolean had, long fromNanos, long untilNanos, long afterRevision, long lastRevision) {}

    private final List<Period> periods = new ArrayList<>();

    /** Adds a period that is over. */
    public void add(Period period) {
        periods.add(period);
    }

    /** All that are over, in order. */
    public List<Period> periods() {
        return periods;
    }
}
