package io.binnacle.sim.core;

import io.binnacle.raft.RaftLimits;
import io.binnacle.raft.RaftOptions;

/**
 * The size and the settings of a group.
 *
 * @param spares empty machines, which a change may add
 * @param entriesInMemory older entries are fetched from the disk
 * @param catchupEntries applied entries that a trim keeps
 */
record Shape(
        int founders,
        int spares,
        RaftOptions options,
        RaftLimits limits,
        int electionTicks,
        int entriesInMemory,
        int catchupEntries) {

    /** The product's settings, but with short elections, and trims that keep nothing. */
    static Shape production(int founders, int spares, boolean preVote) {
        return new Shape(founders, spares, RaftOptions.production(preVote), RaftLimits.etcd(), 5, 1000, 0);
    }

    /** The same, but messages, batches and memory hold one entry each. */
    static Shape tiny(int founders) {
        RaftLimits one = new RaftLimits(1, 1, 1, 1);
        return new Shape(founders, 0, RaftOptions.production(true), one, 5, 1, 0);
    }

    /** Its name in a schedule. */
    String name() {
        return founders + "+" + spares + (options.preVote() ? "" : "-no-pre-vote")
                + (entriesInMemory == 1 ? "-tiny" : "");
    }
}
