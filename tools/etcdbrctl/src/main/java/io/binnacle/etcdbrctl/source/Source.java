package io.binnacle.etcdbrctl.source;

import java.io.IOException;
import java.util.List;

/** The cluster to back up. Thread-safe. */
public interface Source {
    /** What a member is to the writer. One without a leader, a learner and one that does not respond are unfit. */
    enum Role {
        /** Preferred, since a snapshot costs it nothing that others wait for. */
        FOLLOWER,
        /** Used if no follower is. */
        LEADER,
        /** Cannot serve linearizable reads. */
        UNFIT
    }

    /** The configured client URLs. */
    List<String> endpoints();

    /** Asks a member for its role, with a short timeout. */
    Role role(String url) throws InterruptedException;

    /** Connects to a member. */
    MemberConnection open(String url) throws IOException, InterruptedException;

    /** The timeout of an ordinary call. */
    long callNanos();

    /** The timeout for fetching a snapshot. */
    long snapshotNanos();
}
