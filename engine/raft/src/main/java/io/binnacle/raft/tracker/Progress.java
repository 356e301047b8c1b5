package io.binnacle.raft.tracker;

/**
 * A leader's view of one member's log.
 *
 * <p>Invariant: {@code match < next}. Entries up to {@code match} are known to be replicated, and entries from
 * {@code next} onward have not been sent. Those in between are in flight (REPLICATE) or only assumed to match (PROBE).
 */
public final class Progress {

    /**
     * The highest index up to which the member's log is known to equal the leader's; 0 if unknown. Within a term only
     * {@link #acknowledged} changes it, and only upwards.
     */
    private long match;
    /**
     * The first index of the next append; always above {@code match}. Advanced by acknowledgements, by a snapshot and,
     * in REPLICATE, by sending. A rejection or a change of state may move it back.
     */
    private long next;
    /**
     * The commit index last sent, used to avoid redundant empty appends. Set on each send, and capped at {@code next -
     * 1} by a rejection or a return to PROBE, since that message may have been lost.
     */
    private long sentCommit;
    /** The index of the snapshot in flight. Set by {@link #becomeSnapshot}; 0 outside SNAPSHOT. */
    private long pendingSnapshot; // the index of the in-flight snapshot, or 0
    /**
     * How entries are sent: one append at a time (PROBE), pipelined (REPLICATE) or not at all (SNAPSHOT). Every
     * transition goes through {@link #enter}, which resets flow control.
     */
    private ProgressState state = ProgressState.PROBE;
    /** Whether the member has been heard from lately. Its responses set it; the leader's quorum check clears it. */
    private boolean recentActive;
    /**
     * Whether appends wait for a response. Set after a probe or a snapshot, or when the window fills; cleared by a
     * fresh append response, a heartbeat response or a change of state.
     */
    private boolean appendPaused;
    /** Whether the member has no vote. Mirrors the configuration and changes only with it. */
    private boolean learner;
    /** The window of unacknowledged appends; empty outside REPLICATE. Sending fills it and acknowledgements free it. */
    private final Inflights inflights;

    /** Creates the progress of a member whose log may match at any index below {@code next}. */
    public Progress(long match, long next, boolean learner, boolean recentActive, Inflights inflights) {
        this.match = match;
        this.next = next;
        this.learner = learner;
        this.recentActive = recentActive;
        this.inflights = inflights;
    }

    /** Highest index known to be in the member's log. */
    public long match() {
        return match;
    }

    public long next() {
        return next;
    }

    public ProgressState state() {
        return state;
    }

    public boolean isLearner() {
        return learner;
    }

    /** Whether the member has responded since the last quorum check. */
    public boolean recentActive() {
        return recentActive;
    }

    /** Sets whether the member has responded recently. */
    public void recentActive(boolean active) {
        recentActive = active;
    }

    /** The in-flight appends. */
    public Inflights inflights() {
        return inflights;
    }

    /** Returns a copy that is independent except for the in-flight window, which is shared. */
    public Progress copy() {
        Progress copy = new Progress(match, next, learner, recentActive, inflights);
        copy.sentCommit = sentCommit;
        copy.pendingSnapshot = pendingSnapshot;
        copy.state = state;
        copy.appendPaused = appendPaused;
        return copy;
    }

    public void learner(boolean isLearner) {
        learner = isLearner;
    }

    /** Resets for a new term, in which only the local member's match index is known. */
    public void restart(long knownMatch, long nextIndex) {
        match = knownMatch;
        next = nextIndex;
        sentCommit = 0;
        recentActive = false;
        enter(ProgressState.PROBE);
    }

    /** Switches to probing for the match point, starting after the snapshot if one was sent. */
    public void becomeProbe() {
        long after = state == ProgressState.SNAPSHOT ? Math.max(match, pendingSnapshot) : match;
        enter(ProgressState.PROBE);
        next = after + 1;
        sentCommit = Math.min(sentCommit, next - 1);
    }

    /** Switches to replicating, since the logs agree up to {@code match}. */
    public void becomeReplicate() {
        enter(ProgressState.REPLICATE);
        next = match + 1;
    }

    /** Records that a snapshot at this index is in flight. */
    public void becomeSnapshot(long snapshotIndex) {
        enter(ProgressState.SNAPSHOT);
        pendingSnapshot = snapshotIndex;
        next = snapshotIndex + 1;
        sentCommit = snapshotIndex;
    }

    /** Resumes probing from the match index after a snapshot failed to send. */
    public void snapshotFailed() {
        pendingSnapshot = 0;
        becomeProbe();
    }

    private void enter(ProgressState entered) {
        appendPaused = false;
        pendingSnapshot = 0;
        state = entered;
        inflights.reset();
    }

    /** Records an append that began at {@code next}, with its number of entries and data bytes. */
    public void sentEntries(int entries, long dataBytes) {
        switch (state) {
            case REPLICATE -> {
                if (entries > 0) {
                    next += entries;
                    inflights.add(next - 1, dataBytes);
                }
                appendPaused = inflights.isFull(); // a heartbeat response allows one probe
            }
            case PROBE -> {
                if (entries > 0) appendPaused = true;
            }
            case SNAPSHOT -> throw new IllegalStateException("append sent in " + state);
        }
    }

    /** Records that this commit index was sent. */
    public void sentCommit(long commit) {
        sentCommit = commit;
    }

    /** Whether sending this commit index would give the member new information. */
    public boolean canBumpCommit(long commit) {
        return commit > sentCommit && sentCommit < next - 1;
    }

    /** Records an acknowledgement up to {@code index}; returns false if it is stale. */
    public boolean acknowledged(long index) {
        if (index <= match) return false;
        match = index;
        next = Math.max(next, index + 1);
        appendPaused = false;
        return true;
    }

    /**
     * Records that the member rejected an append after index {@code rejected}, hinting that the logs may match at
     * {@code matchHint}.
     *
     * @return false if the rejection is stale because that append was superseded
     */
    public boolean refused(long rejected, long matchHint) {
        if (state == ProgressState.REPLICATE) {
            if (rejected <= match) return false;
            next = match + 1;
            sentCommit = Math.min(sentCommit, next - 1);
            return true;
        }
        if (next - 1 != rejected) return false; // probes are sent one at a time, so only the latest counts
        next = Math.max(Math.min(rejected, matchHint + 1), match + 1);
        sentCommit = Math.min(sentCommit, next - 1);
        appendPaused = false;
        return true;
    }

    /** Allows another append. */
    public void resumeAppends() {
        appendPaused = false;
    }

    /** Pauses appends until the member responds. */
    public void pauseAppends() {
        appendPaused = true;
    }

    public boolean isPaused() {
        return state == ProgressState.SNAPSHOT || appendPaused;
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(state.label());
        text.append(" match=").append(match).append(" next=").append(next);
        if (learner) text.append(" learner");
        if (isPaused()) text.append(" paused");
        if (pendingSnapshot > 0) text.append(" pendingSnap=").append(pendingSnapshot);
        if (!recentActive) text.append(" inactive");
        if (inflights.count() > 0) {
            text.append(" inflight=").append(inflights.count());
            if (inflights.isFull()) text.append("[full]");
        }
        return text.toString();
    }
}
