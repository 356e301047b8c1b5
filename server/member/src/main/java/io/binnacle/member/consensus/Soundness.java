package io.binnacle.member.consensus;

import io.binnacle.io.Disk;
import io.binnacle.member.autopilot.Action;
import java.io.IOException;

/** How far a member may trust its database. With the autopilot off, it always does. Thread-safe. */
public final class Soundness {

    private final boolean watched;
    private final DatabaseMark secondHandMark;
    private final DatabaseMark unreadableMark;

    private volatile String unreadable = "";
    private volatile boolean standsIn;
    private volatile boolean fenced;
    private volatile boolean secondHand;
    private volatile boolean holdsSnapshots;

    Soundness(Disk disk, MemberSetup setup) throws IOException {
        this.watched = setup.autopilot().allows(Action.FENCE);
        this.secondHandMark = DatabaseMark.secondHand(disk, setup);
        this.unreadableMark = DatabaseMark.unreadable(disk, setup);
        this.secondHand = secondHandMark.read() != null;
    }

    /** Whether the autopilot looks for damage and repairs it. */
    public boolean isWatched() {
        return watched;
    }

    /** Whether the member must keep its data from clients and peers. */
    public boolean isDamaged() {
        return fenced || !unreadable.isEmpty();
    }

    /** Sets whether a verdict stands against the member's keys. */
    public void fence(boolean now) {
        fenced = now;
    }

    /** Why the database cannot be read; empty if it can. Only another database ends this. */
    public String unreadable() {
        return unreadable;
    }

    /** Records damage that the running member has met, so that it is opened on a stand-in next. */
    public void unreadable(String why) throws IOException {
        unreadable = why;
        unreadableMark.set(why);
    }

    /**
     * Whether the member runs on an empty database, because its own is unreadable. It votes and stores entries, but
     * applies none and never leads.
     */
    public boolean standsIn() {
        return standsIn;
    }

    void standIn(String why) {
        unreadable = why;
        standsIn = true;
    }

    /** Whether the database is a leader's copy that no majority has confirmed. It shares any damage of that leader. */
    public boolean isSecondHand() {
        return secondHand;
    }

    /** Call before a leader's database is installed. */
    void received() throws IOException {
        if (!watched || secondHand) return;
        secondHand = true;
        secondHandMark.set("");
    }

    /** Records that a majority, without this member, has its keys. Call on the core thread, between installs. */
    public void confirmed() throws IOException {
        if (!secondHand) return;
        secondHandMark.clear();
        secondHand = false;
    }

    /** Sets whether the log must keep its entries, because a database that is being fetched will need them. */
    public void holdSnapshots(boolean now) {
        holdsSnapshots = now;
    }

    boolean holdsSnapshots() {
        return holdsSnapshots || standsIn;
    }
}
