package io.binnacle.etcdbrctl.source;

import java.io.IOException;
import java.util.List;

/** The cluster to back up. Thread-safe. */
public interface BackupSource {
    /** How suitable a member is to back up from. */
    enum Role {
        /** Preferred, since sending a snapshot does not slow down the leader. */
        FOLLOWER,
        /** Used if no follower is available. */
        LEADER,
        /** Cannot serve linearizable reads: it has no leader, is a learner, or does not respond. */
        UNFIT
    }

    /** The configured client URLs. */
    List<String> endpoints();

    /** Asks a member for its role, with a short timeout. */
    Role role(String url) throws InterruptedException;

    MemberConnection open(String url) throws IOException, InterruptedException;

    /** The timeout of an ordinary call. */
    long callNanos();

    /** The timeout for a step that may move much data. */
    long snapshotNanos();
}
