package io.binnacle.archive.catalog;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Why the store cannot tell which cluster a restore should bring back.
 *
 * @param certain false if it is inferred from objects that no writer of ours has judged
 */
public record Ambiguity(String what, String remedy, boolean certain) {

    /** The command that rules for a cluster. Either number may be 0. */
    public static String accept(long timeline, long cluster) {
        return "etcdbrctl accept" + (timeline == 0 ? "" : " --timeline " + timeline)
                + (cluster == 0 ? "" : " --cluster " + Long.toHexString(cluster));
    }

    private static String accept(Timeline head) {
        return "`" + accept(head.id(), head.origin().clusterId()) + "`";
    }

    /** Null unless a branch awaits a ruling. */
    public static @Nullable Ambiguity ofBranches(TimelineTree tree) {
        if (tree.unruled().isEmpty()) return null;
        Stream<Branch> rivals = Stream.concat(Stream.of(tree.main()), tree.unruled().stream());
        List<Timeline> heads = Branch.heads(rivals.distinct()).toList();
        String all = heads.stream().map(Timeline::describe).collect(Collectors.joining(", or "));
        String rulings = heads.stream().map(Ambiguity::accept).collect(Collectors.joining(" or "));
        String remedy =
                tree.open(each -> each.tip() != null).isEmpty() ? "" : ", or settle it for good with " + rulings;
        return new Ambiguity(
                "nothing shows which cluster this store is for: " + all, "choose one with --timeline" + remedy, true);
    }

    /** Null unless a copy or another program has put a timeline of another history at the end of a journal. */
    static @Nullable Ambiguity ofStranger(Branch branch) {
        List<Timeline> timelines = branch.timelines();
        if (timelines.size() < 2) return null;
        Timeline newest = timelines.getLast();
        for (Timeline older : timelines.reversed()) {
            if (older.id() < branch.settings().get(Setting.STRANGER)) return displacing(older, newest, true);
        }
        Timeline before = timelines.get(timelines.size() - 2);
        if (newest.origin().parent() != 0 || branch.settings().get(Setting.ACCEPTED) >= newest.id()) return null;
        boolean identified = newest.origin().clusterId() != 0 && before.origin().clusterId() != 0;
        boolean other =
                identified && newest.origin().clusterId() != before.origin().clusterId();
        boolean behind = before.last() > newest.last();
        return behind || other ? displacing(before, newest, behind && identified) : null;
    }

    private static Ambiguity displacing(Timeline displaced, Timeline newest, boolean certain) {
        return new Ambiguity(
                newest.describe() + " may be of a copy, or of an emptied or another cluster; it has displaced "
                        + displaced.describe(),
                "to get the earlier data back, restore with --timeline " + displaced.id()
                        + "; if the newest is the right one, run: " + accept(newest.id(), 0),
                certain);
    }

    /** What a person still has to settle in a store, and how; null if there is nothing. */
    public static @Nullable String objection(TimelineTree tree) {
        Ambiguity open = ofBranches(tree);
        Timeline main = tree.main().head();
        if (open != null || main == null) return open == null ? null : open.toString();
        String stay = "To keep the present cluster, run " + accept(main);
        if (tree.awaited() != 0 && tree.awaited() != main.origin().clusterId()) {
            return "start the backup of cluster %x. %s".formatted(tree.awaited(), stay);
        }
        if (tree.get(Setting.ASKING).isEmpty()) return null;
        long cluster = tree.get(Setting.ASKING).getFirst();
        return ("a second cluster (%x) has tried to back up here, and is refused. If it is the right one, run `%s`."
                        + " Otherwise stop its backup or give it another store. %s")
                .formatted(cluster, accept(tree.lastNumber() + 1, cluster), stay);
    }

    @Override
    public String toString() {
        return what + "; " + remedy;
    }
}
