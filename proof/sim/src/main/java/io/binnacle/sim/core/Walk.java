package io.binnacle.sim.core;

import io.binnacle.raft.Message;
import io.binnacle.raft.NodeId;
import io.binnacle.raft.RaftLimits;
import io.binnacle.raft.RaftOptions;
import io.binnacle.raft.ReadOnlyOption;
import io.binnacle.raft.confchange.ConfChangeSingle;
import io.binnacle.raft.confchange.ConfChangeType;
import io.binnacle.raft.confchange.ConfChangeV2;
import io.binnacle.raft.confchange.Transition;
import io.binnacle.sim.core.Healing.Ending;
import io.binnacle.sim.world.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * A long random schedule of single steps. It reaches what {@link Search} leaves out: five members, messages that are
 * late, doubled or lost one by one, small limits, and the options and joint changes that the product does not use.
 */
final class Walk {

    static final int STEPS = 6_000;

    private enum Changes {
        NONE,
        SINGLE,
        JOINT
    }

    final Group group;

    private final SplittableRandom random;
    private final Changes changes;
    private final long seed;
    private long cutOff;
    private boolean slowDisks;

    Walk(long seed) {
        this.seed = seed;
        random = new SplittableRandom(seed);
        changes = pick(List.of(Changes.values()));
        int size = random.nextBoolean() ? 3 : 5;
        int spares = changes == Changes.SINGLE ? random.nextInt(3) : 0;
        RaftOptions options = new RaftOptions(
                random.nextInt(3) > 0,
                random.nextBoolean(),
                random.nextBoolean(),
                random.nextBoolean(),
                ReadOnlyOption.SAFE,
                false,
                random.nextBoolean());
        long messageBytes = 8L << random.nextInt(7);
        var limits = new RaftLimits(
                messageBytes, 8L << random.nextInt(7), 1 << random.nextInt(4), messageBytes << random.nextInt(4));
        Shape shape = new Shape(
                size - spares,
                spares,
                options,
                limits,
                10,
                2 << random.nextInt(4),
                random.nextInt(4 << random.nextInt(5)));
        group = new Group(shape, random.nextLong());
    }

    void step() {
        Machine machine = pick(group.machines);
        Driver driver = machine.driver();
        int dice = random.nextInt(1000);
        if (dice < 380) {
            deliverOne();
        } else if (dice < 410) {
            rare(machine);
        } else if (!machine.runs()) {
            if (dice < 420) machine.start();
        } else if (dice < 650) {
            driver.ready(slowDisks);
        } else if (dice < 750) {
            driver.store();
        } else if (dice < 830) {
            if (random.nextBoolean() || !driver.pin()) driver.apply();
        } else if (dice < 850) {
            driver.fetch(random.nextInt(10) == 0);
        } else if (driver.listens()) {
            if (dice < 930) {
                driver.node.tick();
            } else if (dice < 980) {
                group.put(machine, 2);
            } else {
                driver.node.readIndex(group.laws.asked());
            }
        }
    }

    /** Takes all its steps and heals the group. Returns the stalls that were excused. */
    Set<Stall> run() {
        try {
            for (int step = 0; step < STEPS; step++) step();
            return Healing.heal(group, pick(Ending.all(group)));
        } catch (RuntimeException broken) { // a law, or a check of the product's own
            throw new Violation(
                    "core",
                    broken + "\n" + group + "\nreproduce: bin/test --count 1 --seed " + seed + " RandomClusterTest",
                    broken);
        }
    }

    private void rare(Machine machine) {
        if (!machine.runs()) return;
        long other = pick(group.machines).id;
        switch (random.nextInt(12)) {
            case 0 -> restart(machine);
            case 1, 2 -> machine.driver().trim();
            case 3 -> machine.node().transferLeader(other);
            case 4 -> machine.node().reportUnreachable(other);
            case 5 -> machine.node().reportSnapshot(other, random.nextBoolean());
            case 6 -> cutOff = random.nextInt(4) == 0 ? machine.id : NodeId.NONE;
            case 7 -> machine.node().forgetLeader();
            case 8 -> change(machine, other);
            case 9 -> slowDisks = random.nextBoolean();
            case 10 -> machine.exitIfRemoved();
            default -> {
                for (Machine each : group.machines) {
                    for (int left = each.inbox.size() / 4; left > 0; left--) {
                        group.lose(each.inbox.remove(random.nextInt(each.inbox.size())));
                    }
                }
            }
        }
    }

    /** A start proves no commit from joint changes, so their writes do not tear. */
    private void restart(Machine machine) {
        if (random.nextBoolean()) machine.cutPower(changes == Changes.JOINT ? 0 : random.nextInt(8));
        machine.start();
    }

    private void change(Machine at, long other) {
        switch (changes) {
            case NONE -> {}
            case SINGLE -> group.change(at, changeType(), other);
            case JOINT -> {
                List<ConfChangeSingle> several = new ArrayList<>();
                for (int left = random.nextInt(3); left > 0; left--) {
                    // The first member is left out, so there is always a voter.
                    several.add(new ConfChangeSingle(changeType(), random.nextLong(2, group.machines.size() + 1)));
                }
                Transition transition = several.isEmpty() ? Transition.AUTO : pick(List.of(Transition.values()));
                at.node().proposeConfChange(new ConfChangeV2(transition, several, null));
            }
        }
    }

    private ConfChangeType changeType() {
        return switch (random.nextInt(4)) {
            case 0 -> ConfChangeType.REMOVE_NODE;
            case 1 -> ConfChangeType.ADD_LEARNER_NODE;
            default -> ConfChangeType.ADD_NODE;
        };
    }

    private void deliverOne() {
        List<Machine> addressed = group.machines.stream()
                .filter(each -> each.listens() && !each.inbox.isEmpty())
                .toList();
        if (addressed.isEmpty()) return;
        Machine to = pick(addressed);
        int at = random.nextInt(4) == 0 ? random.nextInt(to.inbox.size()) : 0;
        int fate = random.nextInt(20);
        Message message = fate == 0 ? to.inbox.get(at) : to.inbox.remove(at); // the former arrives again
        if (fate == 1 || to.id == cutOff || message.from() == cutOff) {
            group.lose(message);
        } else {
            to.deliver(message);
        }
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
