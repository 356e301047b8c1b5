package io.binnacle.sim.core;

import io.binnacle.raft.EntrySlice;
import io.binnacle.raft.HardState;
import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;
import io.binnacle.raft.core.RaftNode;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** A member's place in a group: its disk, the messages on their way to it, its troubles and its latest life. */
final class Machine {

    /** A fault that lasts. */
    enum Trouble {
        DISK_STALLED,
        APPLY_STALLED,
        /** Messages to it are lost. Its own still arrive. */
        DEAF,
        /** It goes deaf with its next write of entries, so it acknowledges them and misses their commit. */
        FADING,
        /** The power fails during its next write of entries, which keeps them and loses the hard state. */
        TEARING
    }

    final long id;
    final Disk disk = new Disk();
    final List<Message> inbox = new ArrayList<>();
    final Set<Trouble> troubles = EnumSet.noneOf(Trouble.class);

    private final Group group;
    private Driver driver;
    private boolean runs = true;

    Machine(long id, Group group) {
        this.id = id;
        this.group = group;
        this.driver = new Driver(id, disk, group);
    }

    Driver driver() {
        return driver;
    }

    RaftNode node() {
        return driver.node;
    }

    boolean runs() {
        return runs;
    }

    boolean listens() {
        return runs && driver.listens();
    }

    /** Takes one step of each kind that no trouble holds up. Returns whether any had work. */
    boolean turn() {
        if (!runs) return false;
        boolean slowDisk = troubles.contains(Trouble.DISK_STALLED);
        boolean moved = driver.listens() && !inbox.isEmpty();
        if (moved) deliver(inbox.removeFirst());
        moved |= driver.ready(slowDisk);
        if (!slowDisk) moved |= store();
        if (!troubles.contains(Trouble.APPLY_STALLED)) {
            moved |= driver.apply();
            moved |= driver.pin();
        }
        return driver.fetch(false) || moved;
    }

    void deliver(Message message) {
        Machine sender = group.machine(message.from());
        if (driver.refuses(sender.id)) {
            sender.driver.refused();
            group.lose(message);
            return;
        }
        driver.receive(message);
        if (message.type() == MessageType.SNAP) sender.node().reportSnapshot(id, true);
    }

    private boolean store() {
        int entries = driver.nextEntries().size();
        if (entries > 0 && troubles.remove(Trouble.TEARING)) {
            cutPower(entries);
            start();
            return true;
        }
        if (entries > 0 && troubles.remove(Trouble.FADING)) troubles.add(Trouble.DEAF);
        return driver.store();
    }

    /** Stops it. Of the write that was due, the disk keeps up to this many entries, but not the hard state. */
    void cutPower(int entriesKept) {
        EntrySlice next = driver.nextEntries();
        if (runs) disk.write(next.slice(0, Math.min(entriesKept, next.size())), HardState.EMPTY);
        disk.losePower();
        runs = false;
    }

    /** Stops it in good order if it has learnt of its removal. */
    void exitIfRemoved() {
        if (!runs || !driver.leaves()) return;
        for (boolean more = true; more; ) more = driver.store();
        disk.commitDatabase(driver.applied());
        disk.sync();
        runs = false;
    }

    /** Starts a new life. One that still runs is killed, which loses nothing that was written. */
    void start() {
        driver = new Driver(id, disk, group);
        runs = true;
    }

    int fingerprint() {
        return Objects.hash(disk.fingerprint(), runs ? driver.fingerprint() : 0, inbox, List.copyOf(troubles));
    }

    @Override
    public String toString() {
        return id + (runs ? ": " : ": down, was ") + driver + (troubles.isEmpty() ? "" : " " + troubles);
    }
}
