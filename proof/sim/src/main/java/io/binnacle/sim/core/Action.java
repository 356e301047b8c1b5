package io.binnacle.sim.core;

import io.binnacle.base.Check;
import io.binnacle.raft.ConfState;
import io.binnacle.raft.confchange.ConfChangeType;
import io.binnacle.sim.core.Machine.Trouble;
import java.util.Locale;

/** One step of a schedule. The group settles after each, so only a trouble leaves work undone. */
record Action(Kind kind, int id) {

    /** How many troubles a group may have at a time. */
    private static final int TROUBLES_MAX = 2;

    /** What happens to the member. */
    enum Kind {
        PUT("leader %d takes a put"),
        ADD("the leader proposes %d as a voter"),
        LEARNER("the leader proposes %d as a learner"),
        REMOVE("the leader proposes to remove %d"),
        HAND_OVER("the leader hands over to %d"),
        TRIM("member %d commits its database and trims its log"),
        TIME_OUT("the followers miss their leader, and %d campaigns"),
        CUT_POWER("member %d loses its power and starts again"),
        STALL_DISK("the disk of %d stalls"),
        STALL_APPLY("apply stalls on %d"),
        DEAFEN("member %d goes deaf"),
        FADE("member %d will go deaf as it next writes entries"),
        TEAR("member %d will lose its power as it next writes entries, keep them without the hard state, and restart"),
        RECOVER("the troubles of %d end, and each leader sends heartbeats");

        private final String words;

        Kind(String words) {
            this.words = words;
        }
    }

    /** Reads what {@link #toString} writes. */
    static Action parse(String text) {
        int colon = text.indexOf(':');
        if (colon < 0) throw new IllegalArgumentException("an action is KIND:MEMBER, not " + text);
        String kind = text.substring(0, colon).toUpperCase(Locale.ROOT).replace('-', '_');
        return new Action(Kind.valueOf(kind), Integer.parseInt(text.substring(colon + 1)));
    }

    /** Whether it can happen now and could make a difference. */
    boolean isPossible(Group group) {
        if (id < 1 || id > group.machines.size() || !group.machine(id).runs()) return false;
        Machine machine = group.machine(id);
        Machine leader = group.leader();
        boolean led = leader != null && leader.listens();
        ConfState members = leader == null ? ConfState.EMPTY : leader.node().confState();
        boolean votes = members.voters().contains(machine.id);
        boolean leads = machine.driver().leads();
        return switch (kind) {
            case PUT -> machine.listens() && leads;
            case ADD -> led && !votes;
            case LEARNER -> led && !members.contains(id);
            case REMOVE -> led && members.contains(id);
            case HAND_OVER -> led && votes && !leads;
            case TRIM -> machine.driver().applied() > machine.disk.base();
            case TIME_OUT ->
                machine.listens()
                        && !leads
                        && machine.node().confState().voters().contains(machine.id);
            case CUT_POWER -> machine.node().lastIndex() > 0;
            case STALL_DISK, STALL_APPLY, DEAFEN, FADE, TEAR ->
                group.machines.stream().mapToInt(each -> each.troubles.size()).sum() < TROUBLES_MAX;
            case RECOVER -> !machine.troubles.isEmpty();
        };
    }

    void perform(Group group) {
        Machine machine = group.machine(id);
        switch (kind) {
            case PUT -> group.put(machine, 1);
            case ADD -> group.change(Check.present(group.leader()), ConfChangeType.ADD_NODE, id);
            case LEARNER -> group.change(Check.present(group.leader()), ConfChangeType.ADD_LEARNER_NODE, id);
            case REMOVE -> group.change(Check.present(group.leader()), ConfChangeType.REMOVE_NODE, id);
            case HAND_OVER -> Check.present(group.leader()).node().transferLeader(id);
            case TRIM -> machine.driver().trim();
            case TIME_OUT -> {
                for (Machine each : group.machines) {
                    if (each.listens()) each.node().forgetLeader();
                }
                machine.node().campaign();
            }
            case CUT_POWER -> {
                machine.cutPower(0);
                machine.start();
            }
            case STALL_DISK -> machine.troubles.add(Trouble.DISK_STALLED);
            case STALL_APPLY -> machine.troubles.add(Trouble.APPLY_STALLED);
            case DEAFEN -> machine.troubles.add(Trouble.DEAF);
            case FADE -> machine.troubles.add(Trouble.FADING);
            case TEAR -> machine.troubles.add(Trouble.TEARING);
            case RECOVER -> {
                machine.troubles.clear();
                group.beat();
            }
        }
        group.settle();
    }

    String words() {
        return kind.words.formatted(id);
    }

    @Override
    public String toString() {
        return kind.name().toLowerCase(Locale.ROOT).replace('_', '-') + ":" + id;
    }
}
