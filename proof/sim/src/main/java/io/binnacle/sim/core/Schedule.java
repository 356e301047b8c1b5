package io.binnacle.sim.core;

import java.util.ArrayList;
import java.util.List;

/** The way to a state. A core cannot be copied, so a state is played again whenever it is needed. */
record Schedule(Shape shape, List<Action> actions) {

    Schedule then(Action next) {
        List<Action> longer = new ArrayList<>(actions);
        longer.add(next);
        return new Schedule(shape, List.copyOf(longer));
    }

    /** Plays it on a new group that member 1 leads. A removed member exits before the next action. */
    Group play() {
        Group group = new Group(shape, 1);
        group.machine(1).node().campaign();
        group.settle();
        for (Machine each : group.machines)
            each.disk.commitDatabase(each.driver().applied());
        for (Action action : actions) {
            group.machines.forEach(Machine::exitIfRemoved);
            action.perform(group);
        }
        return group;
    }

    /** The actions that can follow. Of two members that are alike so far, only the first is tried. */
    List<Action> next() {
        Group group = play();
        group.machines.forEach(Machine::exitIfRemoved);
        List<Action> next = new ArrayList<>();
        for (int id = 1; id <= group.machines.size(); id++) {
            boolean followsItsTwin = id > 2 && id != shape.founders() + 1;
            if (followsItsTwin && !names(id - 1) && !names(id)) continue;
            for (Action.Kind kind : Action.Kind.values()) {
                Action action = new Action(kind, id);
                if (action.isPossible(group)) next.add(action);
            }
        }
        return next;
    }

    private boolean names(int id) {
        return actions.stream().anyMatch(action -> action.id() == id);
    }

    /** One numbered line for each action. */
    String words() {
        StringBuilder text = new StringBuilder("  0. member 1 leads the group " + shape.name() + "\n");
        for (int at = 0; at < actions.size(); at++) {
            text.append("  ")
                    .append(at + 1)
                    .append(". ")
                    .append(actions.get(at).words())
                    .append('\n');
        }
        return text.toString();
    }

    /** The command that plays it. */
    String command() {
        StringBuilder text = new StringBuilder("bin/sim --core " + shape.name());
        for (Action action : actions) text.append(' ').append(action);
        return text.toString();
    }
}
