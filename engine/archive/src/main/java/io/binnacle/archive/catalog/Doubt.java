package io.binnacle.archive.catalog;

import io.binnacle.archive.journal.Fact;
import io.binnacle.base.Check;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Why the store cannot tell which cluster a restore should bring back.
 *
 * @param certain false if it is inferred from objects that no writer of ours has judged
 */
public record Doubt(String what, String remedy, boolean certain) {

    /** The command that rules for a cluster. Either number may be 0. */
    public static String accept(long timeline, long cluster) {
        return "etcdbrctl accept" + (timeline == 0 ? "" : " --timeline " + timeline)
                + (cluster == 0 ? "" : " --cluster " + Long.toHexString(cluster));
    }

    private static String accept(Timeline head) {
        return "`" + accept(head.id(), head.origin().clusterId()) + "`";
    }

    /** Null unless a branch awaits a ruling. */
    public static @Nullable Doubt ofBranches(Lineage lineage) {
        if (lineage.doubtful().isEmpty()) return null;
        List<Timeline> heads = Stream.concat(Stream.of(lineage.main()), lineage.doubtful().stream())
                .distinct()
                .map(each -> Check.present(each.head()))
                .toList();
        String rulings = heads.stream().map(Doubt::accept).collect(Collectors.joining(" or "));
        boolean recorded = lineage.open().stream().anyMatch(each -> each.tip() != null);
        return new Doubt(
                "nothing shows which cluster this store is for: "
                        + heads.stream().map(Timeline::describe).collect(Collectors.joining(", or ")),
                "choose one with --timeline" + (recorded ? ", or settle it for good with " + rulings : ""),
                true);
    }

    /** Null unless a copy or another program has put a timeline of another history at the end of a journal. */
    static @Nullable Doubt ofStranger(Branch branch) {
        List<Timeline> timelines = branch.timelines();
        if (timelines.size() < 2) return null;
        Timeline newest = timelines.getLast();
        for (Timeline older : timelines.reversed()) {
            if (older.id() < branch.profile().stranger()) return displacing(older, newest, true);
        }
        Timeline before = timelines.get(timelines.size() - 2);
        Fact.Began origin = newest.origin();
        if (origin.parent() != 0 || branch.profile().accepted() >= newest.id()) return null;
        boolean identified = origin.clusterId() != 0 && before.origin().clusterId() != 0;
        if (before.last() > newest.last()) return displacing(before, newest, identified);
        return identified && origin.clusterId() != before.origin().clusterId()
                ? displacing(before, newest, false)
                : null;
    }

    private static Doubt displacing(Timeline displaced, Timeline newest, boolean certain) {
        return new Doubt(
                newest.describe() + " may be of a copy, or of an emptied or another cluster; it has displaced "
                        + displaced.describe(),
                "to get the earlier data back, restore with --timeline " + displaced.id()
                        + "; if the newest is the right one, run: " + accept(newest.id(), 0),
                certain);
    }

    /** What a person still has to settle in a store, and how; null if there is nothing. */
    public static @Nullable String objection(Lineage lineage) {
        Doubt doubt = ofBranches(lineage);
        Timeline main = lineage.main().head();
        if (doubt != null || main == null) return doubt == null ? null : doubt.toString();
        String stay = "To keep the present cluster, run " + accept(main);
        long accepted = lineage.ownership().consent().cluster();
        if (lineage.awaits(accepted) && accepted != main.origin().clusterId()) {
            return "start the backup of cluster %x. %s".formatted(accepted, stay);
        }
        return lineage.ownership().asking().stream()
                .map(cluster -> ("a second cluster (%x) has tried to back up here, and is refused. If it is the right"
                                + " one, run `%s`. Otherwise stop its backup or give it another store. %s")
                        .formatted(cluster, accept(lineage.lastNumber() + 1, cluster), stay))
                .findFirst()
                .orElse(null);
    }

    @Override
    public String toString() {
        return what + "; " + remedy;
    }
}
