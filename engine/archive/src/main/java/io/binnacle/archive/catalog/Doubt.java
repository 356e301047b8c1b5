package io.binnacle.archive.catalog;

import io.binnacle.archive.journal.Fact;
import io.binnacle.base.Check;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Why the store cannot tell which cluster a restore should bring back.
 *
 * @param since an earlier moment is not in doubt
 * @param certain false if it may be an older release's record of something harmless
 */
public record Doubt(String what, String remedy, Instant since, boolean certain) {

    /** Between the newest timelines of several branches, of which the main one comes first. */
    static Doubt between(List<Branch> branches) {
        List<Timeline> heads =
                branches.stream().map(each -> Check.present(each.head())).toList();
        Instant since = branches.stream()
                .skip(1)
                .map(each -> each.timelines().getFirst().origin().time())
                .min(Comparator.naturalOrder())
                .orElse(Instant.MIN);
        return new Doubt(
                "nothing shows which cluster this store is for: "
                        + heads.stream().map(Timeline::describe).collect(Collectors.joining(", or ")),
                branches.stream().allMatch(each -> each.tip() == null)
                        ? "choose one with --timeline"
                        : "choose one with --timeline, or settle it for good with "
                                + heads.stream()
                                        .map(head -> "`"
                                                + Consent.command(
                                                        head.id(), head.origin().clusterId()) + "`")
                                        .collect(Collectors.joining(" or ")),
                since,
                true);
    }

    /**
     * Null unless the newest timeline of a journal began without a restore or a consent. That takes a copy, another
     * program or an earlier release.
     */
    static @Nullable Doubt ofStranger(Branch branch) {
        List<Timeline> timelines = branch.timelines();
        if (timelines.size() < 2) return null;
        Profile profile = branch.profile();
        Timeline newest = timelines.getLast();
        for (int at = timelines.size() - 2; at >= 0; at--) {
            if (timelines.get(at).id() < profile.stranger()) return displacing(timelines, at, true);
        }
        // Older releases and etcd-backup-restore do not record a change of cluster, so it is inferred here. The
        // objection lapses once the new timeline has run for as long as old timelines are kept.
        int at = timelines.size() - 2;
        Timeline before = timelines.get(at);
        Fact.Began origin = newest.origin();
        Retention retention = Objects.requireNonNullElse(profile.retention(), Retention.DEFAULT);
        boolean settled = origin.parent() != 0
                || profile.accepted() >= newest.id()
                || origin.time().plus(retention.oldTimelines()).isBefore(newest.lastSign());
        if (settled) return null;
        boolean identified = origin.clusterId() != 0 && before.origin().clusterId() != 0;
        if (before.last() > newest.last()) return displacing(timelines, at, identified);
        return identified && origin.clusterId() != before.origin().clusterId()
                ? displacing(timelines, at, false)
                : null;
    }

    private static Doubt displacing(List<Timeline> timelines, int at, boolean certain) {
        Timeline displaced = timelines.get(at);
        Timeline newest = timelines.getLast();
        return new Doubt(
                newest.describe() + " may be of a copy, or of an emptied or another cluster; it has displaced "
                        + displaced.describe(),
                "to get the earlier data back, restore with --timeline " + displaced.id()
                        + "; if the newest is the right one, run: " + Consent.command(newest.id(), 0),
                timelines.get(at + 1).origin().time(),
                certain);
    }

    @Override
    public String toString() {
        return what + "; " + remedy;
    }
}
