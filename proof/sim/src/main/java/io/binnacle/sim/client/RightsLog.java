package io.binnacle.sim.client;

import java.util.ArrayList;
import java.util.List;

/** The periods in which a user definitely had a permission, or definitely did not. */
public final class RightsLog {

    /** The prefix of the keys that are accessed only under that permission. */
    public static final String KEYS = "allowed/";

    /**
     * A period in which the permission did not change.
     *
     * @param had whether the user had the permission
     * @param fromNanos when the period was known to have begun, in true time
     * @param untilNanos when the change that ended it was initiated
     * @param afterRevision the period includes the first revision after this one
     * @param lastRevision the last revision that is definitely in the period
     */
    public record Period(boolean had, long fromNanos, long untilNanos, long afterRevision, long lastRevision) {}

    private final List<Period> periods = new ArrayList<>();

    /** Adds a finished period. */
    public void add(Period period) {
        periods.add(period);
    }

    /** All finished periods, in order. */
    public List<Period> periods() {
        return periods;
    }
}
