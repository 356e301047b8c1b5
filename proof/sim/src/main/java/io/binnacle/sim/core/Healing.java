package io.binnacle.sim.core;

import io.binnacle.raft.NodeId;
import io.binnacle.sim.core.Machine.Trouble;
import io.binnacle.sim.world.Violation;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Ends a group's troubles, and demands progress.
 *
 * <ol>
 *   <li>Removed members exit, and one member may be lost.
 *   <li>The network heals and the stalls end, in either order. An install goes on, since it can take minutes.
 *   <li>Time passes until a leader commits a new entry. The installs then end, and every member must apply that entry.
 *   <li>If the group stands still for a reason that {@link Stall} names, that reason is taken away.
 * </ol>
 */
final class Healing {

    private static final int ELECTIONS_MAX = 200;
    /** How many election timeouts pass before an excuse is looked for. */
    private static final int ELECTIONS_PER_LOOK = 4;

    /**
     * One way for the troubles to end.
     *
     * @param lost the member that goes down and stays down, or {@link NodeId#NONE}
     */
    record Ending(boolean networkFirst, long lost) {

        /** Those that can differ for this group. */
        static List<Ending> all(Group group) {
            boolean stalled = false;
            List<Ending> all = new ArrayList<>(List.of(new Ending(true, NodeId.NONE)));
            State latest = group.laws.latest();
            for (Machine each : group.machines) {
                stalled |=
                        each.troubles.contains(Trouble.DISK_STALLED) || each.troubles.contains(Trouble.APPLY_STALLED);
                boolean spared = Laws.isQuorum(latest.members(), id -> id != each.id);
                if (spared && latest.members().voters().contains(each.id)) all.add(new Ending(true, each.id));
            }
            if (stalled) List.copyOf(all).forEach(ending -> all.add(new Ending(false, ending.lost())));
            return all;
        }

        String words() {
            return (lost == NodeId.NONE ? "" : "member " + lost + " is lost, ")
                    + (networkFirst
                            ? "the network heals, and any stall ends"
                            : "any stall ends, and the network heals");
        }
    }

    private final Group group;
    private final Set<Stall> excused = EnumSet.noneOf(Stall.class);
    private final long lost;
    /** Whether even the lost and the removed members are kept running. */
    private boolean allRun;

    private long proposedTerm;
    private long proposedIndex;

    private Healing(Group group, long lost) {
        this.group = group;
        this.lost = lost;
    }

    /** Returns the reasons for which the group stood still on the way. */
    static Set<Stall> heal(Group group, Ending ending) {
        Healing healing = new Healing(group, ending.lost());
        if (ending.lost() != NodeId.NONE) group.machine(ending.lost()).cutPower(0);
        healing.exitAndStart();
        if (ending.networkFirst()) healing.healNetwork();
        healing.end(Trouble.DISK_STALLED);
        for (Machine each : group.machines) {
            if (!each.driver().installs()) each.troubles.remove(Trouble.APPLY_STALLED);
        }
        group.settle();
        healing.exitAndStart();
        if (!ending.networkFirst()) healing.healNetwork();
        healing.awaitProgress();
        return healing.excused;
    }

    private void healNetwork() {
        for (Machine each : group.machines) each.troubles.removeAll(EnumSet.of(Trouble.DEAF, Trouble.FADING));
        group.beat();
        group.settle();
    }

    private void end(Trouble trouble) {
        for (Machine each : group.machines) each.troubles.remove(trouble);
        group.settle();
    }

    private void exitAndStart() {
        for (Machine each : group.machines) {
            each.exitIfRemoved();
            boolean staysDown = each.id == lost || group.laws.latest().hasRemoved(each.id);
            if (!each.runs() && (allRun || !staysDown)) each.start();
        }
    }

    private void awaitProgress() {
        int electionTicks = group.shape.electionTicks();
        for (int tick = 1; tick <= ELECTIONS_MAX * electionTicks; tick++) {
            if (commits()) {
                end(Trouble.APPLY_STALLED);
                if (group.machines.stream().allMatch(this::hasCaughtUp)) return;
            }
            if (tick % (ELECTIONS_PER_LOOK * electionTicks) == 0) excuse();
            exitAndStart();
            for (Machine each : group.machines) {
                // Clocks that never drift would repeat a collision for ever.
                if (each.listens() && group.random.nextInt(8) > 0) each.node().tick();
            }
            group.settle();
        }
        throw new Violation("progress", "no new entry reaches all members in " + ELECTIONS_MAX + " election timeouts");
    }

    /** Gives each new leader a command, and returns whether the present one has committed it. */
    private boolean commits() {
        Machine leader = group.leader();
        if (leader == null) return false;
        if (leader.node().term() != proposedTerm && group.put(leader, 1)) {
            proposedTerm = leader.node().term();
            proposedIndex = leader.node().lastIndex();
            group.settle();
        }
        return leader.node().term() == proposedTerm && leader.node().committed() >= proposedIndex;
    }

    private boolean hasCaughtUp(Machine machine) {
        boolean counts = machine.runs() && group.laws.latest().members().contains(machine.id);
        return !counts || machine.driver().applied() >= proposedIndex;
    }

    private void excuse() {
        Stall stall = allRun ? null : Stall.of(group);
        if (stall == null) return;
        excused.add(stall);
        allRun = stall != Stall.INSTALL;
        end(Trouble.APPLY_STALLED);
    }
}
