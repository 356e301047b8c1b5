package io.binnacle.prove.move;

import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * The course of one migration, drawn from a seed.
 *
 * @param snapshots whether members keep so little log that one that was down needs a snapshot
 * @param downgrade whether the cluster returns to its original version at the end
 */
record Plan(int members, boolean snapshots, boolean downgrade, List<Step> steps) {
    /** What replaces a member's process. */
    enum Kind {
        MOVE,
        UNDO,
        RESTART
    }

    /**
     * One replacement of a member's process.
     *
     * @param kill whether it gets SIGKILL instead of SIGTERM
     * @param users whether authentication is enabled meanwhile
     * @param alarm whether NOSPACE is raised meanwhile
     */
    record Step(Kind kind, int member, boolean kill, boolean users, boolean alarm) {
        @Override
        public String toString() {
            return kind + " m" + member + (kill ? " kill" : "") + (users ? " users" : "") + (alarm ? " alarm" : "");
        }
    }

    /** Moves every member, with one or two restarts or undone moves while the cluster is mixed. */
    static Plan draw(RandomGenerator random) {
        int members = random.nextInt(6) == 0 ? 5 : 3;
        List<Integer> old = new ArrayList<>(IntStream.range(0, members).boxed().toList());
        List<Integer> moved = new ArrayList<>();
        List<Step> steps = new ArrayList<>();
        int detours = random.nextInt(1, 3);
        boolean users = random.nextInt(3) == 0;
        while (!old.isEmpty()) {
            Kind kind = Kind.MOVE;
            if (detours > 0 && !moved.isEmpty() && (old.size() == 1 || random.nextBoolean())) {
                detours--;
                kind = random.nextInt(3) == 0 ? Kind.UNDO : Kind.RESTART;
            }
            int member = switch (kind) {
                case MOVE -> transfer(random, old, moved);
                case UNDO -> transfer(random, moved, old);
                case RESTART -> random.nextInt(members);
            };
            users ^= random.nextInt(5) == 0;
            steps.add(new Step(kind, member, random.nextInt(3) == 0, users, random.nextInt(8) == 0));
        }
        return new Plan(members, random.nextBoolean(), random.nextInt(6) == 0, List.copyOf(steps));
    }

    /** Whether the server that a step starts is killed by a later step. */
    boolean endsInKill(int step) {
        int member = steps.get(step).member();
        return steps.stream()
                .skip(step + 1L)
                .filter(later -> later.member() == member)
                .limit(1)
                .anyMatch(Step::kill);
    }

    private static int transfer(RandomGenerator random, List<Integer> from, List<Integer> to) {
        to.add(from.remove(/* index */ random.nextInt(from.size())));
        return to.getLast();
    }
}
