package io.binnacle.sim.client;

/**
 * A period in which a user definitely had a permission, or definitely did not.
 *
 * @param had whether the user had the permission
 * @param fromNanos when the period was known to have begun, in true time
 * @param untilNanos when the change that ended it was initiated
 * @param afterRevision the period includes the first revision after this one
 * @param lastRevision the last revision that is definitely in the period
 */
public record RightsPeriod(boolean had, long fromNanos, long untilNanos, long afterRevision, long lastRevision) {

    /** The prefix of the keys that are accessed only under that permission. */
    public static final String KEYS = "allowed/";
}
