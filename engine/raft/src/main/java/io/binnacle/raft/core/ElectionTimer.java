package io.binnacle.raft.core;

import java.util.random.RandomGenerator;

/** Tracks the election timeout, in ticks. */
final class ElectionTimer {

    private final int electionTicks;
    private final int spreadTicks;
    private final RandomGenerator random;
    private int sinceLeader; // on a leader: since the last quorum check
    private int timeoutTicks;

    /** The election timeout is {@code electionTicks} plus a random amount less than {@code spreadTicks}. */
    ElectionTimer(int electionTicks, int spreadTicks, RandomGenerator random) {
        this.electionTicks = electionTicks;
        this.spreadTicks = spreadTicks;
        this.random = random;
    }

    /** Restarts with a new random timeout, so that candidates rarely collide, thesis §3.4. */
    void restart() {
        sinceLeader = 0;
        timeout(electionTicks + random.nextInt(spreadTicks));
    }

    /** Allows up to two election timeouts whatever the spread, since each voter must sync its vote. */
    void awaitVotes() {
        if (spreadTicks < electionTicks) timeout(electionTicks + random.nextInt(electionTicks));
    }

    /** Sets the election timeout, in ticks. */
    void timeout(int ticks) {
        timeoutTicks = ticks;
    }

    /** Resets the election timer after contact from a leader or after granting a vote. */
    void heardOfLeader() {
        sinceLeader = 0;
    }

    /** Counts a tick on a follower or candidate. */
    void tick() {
        sinceLeader++;
    }

    /**
     * Takes the place of a tick while a candidate syncs its vote. The voters' disks may be as slow, so they get that
     * time on top, up to one election timeout.
     */
    void postponeElection() {
        if (sinceLeader > -electionTicks) sinceLeader--;
    }

    boolean isElectionDue() {
        return sinceLeader >= timeoutTicks;
    }

    /** Counts a tick on a leader; returns true once per election timeout. */
    boolean tickLeader() {
        sinceLeader++;
        if (sinceLeader < electionTicks) return false;
        sinceLeader = 0;
        return true;
    }

    /** The ticks until the current leader's lease expires; 0 or less if it has expired. */
    int leaseTicksLeft() {
        return electionTicks - sinceLeader;
    }
}
