package io.binnacle.archive.catalog;

import io.binnacle.archive.journal.Fact;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A timeline of an unrelated cluster that became the newest, without a restore or {@code etcdbrctl accept}. Or that
 * of a restored cluster whose original has come back.
 *
 * @param displaced the last timeline before it
 * @param newest the timeline that a restore would choose
 * @param certain false if it may be an older release's record of something harmless
 */
public record Takeover(Timeline displaced, Timeline newest, boolean certain) {

    static @Nullable Takeover find(List<Timeline> timelines, Profile profile) {
        if (timelines.size() < 2) return null;
        Timeline newest = timelines.getLast();
        for (Timeline older : timelines.reversed()) {
            if (older.id() < profile.stranger()) return new Takeover(older, newest, true);
        }
        // Older releases and etcd-backup-restore do not record a change of cluster, so it is inferred here. The
        // objection lapses once the new timeline has run for as long as old timelines are kept.
        Timeline before = timelines.get(timelines.size() - 2);
        Fact.Began origin = newest.origin();
        Retention retention = Objects.requireNonNullElse(profile.retention(), Retention.DEFAULT);
        boolean settled = origin.parent() != 0
                || profile.accepted() >= newest.id()
                || origin.time().plus(retention.oldTimelines()).isBefore(newest.lastSign());
        if (settled) return null;
        boolean identified = origin.clusterId() != 0 && before.origin().clusterId() != 0;
        if (before.last() > newest.last()) return new Takeover(before, newest, identified);
        return identified && origin.clusterId() != before.origin().clusterId()
                ? new Takeover(before, newest, false)
                : null;
    }

    public String what() {
        if (newest.origin().byRestore()) {
            return describe(newest) + " may be of a copy: it began with a restore, but the cluster of "
                    + describe(displaced) + " has been seen alive since";
        }
        return describe(newest) + " does not descend from " + describe(displaced)
                + ", so it may be of an emptied or another cluster";
    }

    /** The ways to go on. */
    public String remedy() {
        return "to get the earlier data back, restore with --timeline " + displaced.id()
                + "; if the newest is the right one, run: etcdbrctl accept --timeline " + newest.id()
                + (newest.origin().byRestore()
                        ? "; to give the store back to the original, run: etcdbrctl accept --timeline "
                                + (newest.id() + 1)
                        : "");
    }

    private static String describe(Timeline timeline) {
        long id = timeline.origin().clusterId();
        return "timeline " + timeline.id() + " (" + (id == 0 ? "" : "cluster " + Long.toHexString(id) + ", ")
                + "revision " + timeline.last() + ")";
    }
}
