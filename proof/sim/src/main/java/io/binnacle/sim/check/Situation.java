package io.binnacle.sim.check;

import java.util.Locale;

/** What the seeds must reach, or the checks say nothing about it. {@link Situations} observes each. */
public enum Situation {
    /** A member is elected after the first leader. */
    NEW_LEADER,
    /** A member is elected in a cluster that runs without pre-votes. */
    ELECTION_WITHOUT_PRE_VOTE,
    /** A leader that no longer hears a quorum steps down. */
    LEADER_WITHOUT_QUORUM,
    /** A leader that is told to stop waits for what was forwarded to it. */
    LEADER_LINGERS,
    /** A follower's entries give way to those of a later leader. */
    ENTRIES_REPLACED,
    /** Entries are replaced before the log writer has stored them. */
    ENTRIES_REPLACED_WHILE_WRITTEN,
    /** A member has applied more than its own log has stored. */
    APPLY_AHEAD_OF_LOG,
    /** A member's inbox has no room for a message. */
    INBOX_FULL,
    /** A member takes a snapshot in place of its log. */
    SNAPSHOT_RECEIVED,
    /** A snapshot arrives before the last one is installed. */
    SNAPSHOT_DURING_INSTALL,
    /** A snapshot ends at an entry that the log has, so it only commits. */
    SNAPSHOT_MATCHES_LOG,
    /** A member applies a change of the members that a received snapshot covers. */
    CHANGE_UNDER_SNAPSHOT,
    /** A member campaigns before it has installed a snapshot. */
    CAMPAIGN_DURING_INSTALL,
    /** A forwarded change reaches a leader that has not applied the one before. */
    CHANGE_BEHIND_CHANGE,
    /** A leader applies its own removal. */
    LEADER_APPLIES_OWN_REMOVAL,
    /** A removed member refuses a vote, and adds what is committed. */
    REMOVED_MEMBER_TELLS_COMMIT,
    /** A cluster shrinks to one voter. */
    BACK_TO_SOLE_VOTER,
    /** A member finds that its log is not the one that its peers count on. */
    LOG_LOST,
    /** A member is held back on a copy of its data, or on a disk that was rolled back. */
    QUARANTINE,
    /** Members on old data hold an election, since no others are left or they have waited long enough. */
    ELECTION_AMONG_STALE,
    /** A pod is held back, because its volume may belong to an earlier cluster. */
    POD_HELD,
    /** A member stops serving, because its keys differ from the majority's. */
    FENCED,
    /** A member is closed and opened again inside its process. */
    REOPENED,
    /** A member runs on an empty database, because its own is unreadable. */
    STAND_IN,
    /** A member notices that a write or a sync does not end. */
    DISK_STALLED;

    /** The name that a run prints. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
