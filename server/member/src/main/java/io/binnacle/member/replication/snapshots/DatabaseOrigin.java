package io.binnacle.member.replication.snapshots;

import io.binnacle.io.Disk;
import io.binnacle.member.state.actions.Action;
import io.binnacle.member.state.config.MemberSetup;
import io.binnacle.member.state.health.DatabaseMark;
import java.io.IOException;

/** Remembers whether the database is a leader's copy, which shares any damage of that leader. Thread-safe. */
public final class DatabaseOrigin {
    private final boolean audited;
    private final DatabaseMark mark;
    private volatile boolean secondHand;

    /** Reads what an earlier run has stored. */
    public DatabaseOrigin(Disk disk, MemberSetup setup) throws IOException {
        this.audited = setup.autopilot().allows(Action.FENCE);
        this.mark = DatabaseMark.secondHand(disk, setup);
        this.secondHand = mark.read() != null;
    }

    /** Whether it is such a copy, and no majority has confirmed it. */
    public boolean isSecondHand() {
        return secondHand;
    }

    /** Call before a leader's database is installed. */
    void received() throws IOException {
        if (!audited || secondHand) return;
        secondHand = true;
        mark.set("");
    }

    /** Records that a majority, without this member, has its keys. Call on the core thread, between installs. */
    public void confirmed() throws IOException {
        if (!secondHand) return;
        mark.clear();
        secondHand = false;
    }
}
