package io.binnacle.sim.core;

import io.binnacle.base.Bytes;
import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;
import io.binnacle.raft.Peer;
import io.binnacle.raft.StepResult;
import io.binnacle.raft.confchange.ConfChange;
import io.binnacle.raft.confchange.ConfChangeType;
import io.binnacle.sim.core.Machine.Trouble;
import io.binnacle.sim.world.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The machines of one group and the network between them. The same seed and steps give the same history. */
final class Group {

    private static final int INBOX_MAX = 100;
    private static final int TURNS_MAX = 100_000;

    final Shape shape;
    final SplittableRandom random;
    final List<Machine> machines = new ArrayList<>();
    final Laws laws = new Laws(machines);

    private int requests;

    /** Founds a group, which has no leader yet unless it has one voter. */
    Group(Shape shape, long seed) {
        this.shape = shape;
        this.random = new SplittableRandom(seed);
        List<Peer> founders = new ArrayList<>();
        for (long id = 1; id <= shape.founders() + shape.spares(); id++) {
            machines.add(new Machine(id, this));
            if (id <= shape.founders()) founders.add(new Peer(id, null));
        }
        for (Peer founder : founders) machine(founder.id()).node().bootstrap(founders);
        settle();
    }

    Machine machine(long id) {
        return machines.get((int) id - 1);
    }

    /** The running leader of the highest term, or null. */
    @Nullable
    Machine leader() {
        Machine leader = null;
        for (Machine each : machines) {
            if (!each.runs() || !each.driver().leads()) continue;
            if (leader == null || each.node().term() > leader.node().term()) leader = each;
        }
        return leader;
    }

    /** Proposes commands that differ from all others, and returns whether the core took them. */
    boolean put(Machine at, int count) {
        List<Bytes> commands = new ArrayList<>();
        while (commands.size() < count) commands.add(Bytes.utf8("c" + ++requests));
        return at.node().propose(commands) == StepResult.OK;
    }

    void change(Machine at, ConfChangeType type, long id) {
        at.node().proposeConfChange(new ConfChange(++requests, true, type, id, null));
    }

    void send(Message message) {
        Machine to = machine(message.to());
        if (to.runs() && !to.troubles.contains(Trouble.DEAF) && to.inbox.size() < INBOX_MAX) {
            to.inbox.add(message);
        } else {
            lose(message);
        }
    }

    /** A transport reports every snapshot that does not arrive. */
    void lose(Message message) {
        if (message.type() == MessageType.SNAP) machine(message.from()).node().reportSnapshot(message.to(), false);
    }

    /** Lets every leader send its heartbeats. */
    void beat() {
        for (Machine each : machines) {
            if (each.listens() && each.driver().leads()) each.node().tick();
        }
    }

    /** Runs all machines until none has work that it can do. No time passes. */
    void settle() {
        for (int turn = 0; turn < TURNS_MAX; turn++) {
            boolean moved = false;
            for (Machine each : machines) moved |= each.turn();
            if (!moved) return;
        }
        throw new Violation("progress", "the members keep each other busy although no time passes");
    }

    /** Equal for groups in the same state, within one process. */
    long fingerprint() {
        long hash = shape.hashCode();
        for (Machine each : machines) {
            hash = (hash ^ each.fingerprint()) * 0x9E3779B97F4A7C15L;
            hash ^= hash >>> 29;
        }
        return hash;
    }

    @Override
    public String toString() {
        return machines.stream().map(each -> "      " + each).collect(Collectors.joining("\n"));
    }
}
