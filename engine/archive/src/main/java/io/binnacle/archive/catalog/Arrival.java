package io.binnacle.archive.catalog;

/** What a cluster that begins a timeline has to do with the store. */
public sealed interface Arrival {

    /** The timeline that it comes from; 0 for none. */
    default long parent() {
        return 0;
    }

    /** The last revision that it shares with that one; 0 if unknown. */
    default long parentRevision() {
        return 0;
    }

    /** It is the first in the trunk, or the cluster of a branch whose timeline cannot go on. */
    record Resumed(long branch) implements Arrival {}

    /** It continues the branch that a person chose. */
    record Moving(long parent, long parentRevision) implements Arrival {}

    /** No branch is known to be its own. It was restored, has returned, or is an accepted stranger. */
    record Newcomer(long parent, long parentRevision) implements Arrival {}
}
