package io.binnacle.raft;

/**
 * How far the last snapshot from a leader has come on this member. The log and the configuration are the snapshot's
 * from the first stage on. The state machine follows much later, since loading a large database takes minutes.
 *
 * <table>
 *   <caption>What each stage allows</caption>
 *   <tr><th>stage</th><th>vote, store entries</th><th>campaign, lead</th><th>apply, trim, send a snapshot</th></tr>
 *   <tr><td>{@link #RECEIVED}</td><td>yes</td><td>no</td><td>no</td></tr>
 *   <tr><td>{@link #STORED}</td><td>yes</td><td>yes</td><td>no</td></tr>
 *   <tr><td>{@link #INSTALLED}</td><td>yes</td><td>yes</td><td>yes</td></tr>
 * </table>
 */
public enum SnapshotStage {
    /** It is not durable yet, and the storage still holds the log that it replaces. */
    RECEIVED,
    /** It is durable. The state machine may still be finishing older entries, or loading it. */
    STORED,
    /** The state machine has reached it, or there has been none. */
    INSTALLED
}
