package io.binnacle.archive;

import io.binnacle.archive.catalog.Branch;
import io.binnacle.archive.catalog.BranchSettings;
import io.binnacle.archive.catalog.Setting;
import io.binnacle.archive.catalog.TimelineTree;
import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Item;
import io.binnacle.archive.journal.Observation;
import io.binnacle.base.Check;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Where and why a cluster begins a timeline, as was decided on the store {@code listed}. See {@link Fact.Began}. */
public record TimelineStart(
        TimelineTree listed, Place place, long cluster, long parent, long parentRevision, String reason) {

    /** The settings that name the main timeline's cluster. */
    static final List<Setting<?>> NAMING =
            List.of(Setting.CHOSEN, Setting.CHOSEN_BRANCH, Setting.SETTLED, Setting.APPROVAL, Setting.HEIR);

    public sealed interface Place {}

    /** The cluster is the first in the trunk, or its timeline in this branch cannot go on. */
    public record Own(long branch) implements Place {}

    /** A person or its own member has named the cluster, so it takes the trunk from another. */
    public record Takeover() implements Place {}

    public record NewBranch() implements Place {}

    /** For a cluster without a branch of its own: one that was restored, has returned, or is an accepted stranger. */
    public static Place placeFor(TimelineTree listed, long cluster) {
        return listed.isNamed(cluster) ? new Takeover() : new NewBranch();
    }

    @Nullable
    Item store(Archive trunk, BaseFile base, Observation observed) throws IOException {
        boolean takeover = place instanceof Takeover;
        long timeline = takeover || place.equals(new Own(0)) ? listed.lastNumber() + 1 : reserve(trunk);
        if (timeline == 0) return null;
        Archive home = trunk.at(place instanceof Own(long branch) ? branch : takeover ? 0 : timeline);
        if (place instanceof NewBranch)
            home.configure(0, own -> own.keeping(listed.trunk().settings().retention()));
        Branch before = place instanceof NewBranch ? null : listed.numbered(home.branch());
        Fact.Began began = new Fact.Began(timeline, cluster, parent, parentRevision, reason, base.taken());
        Commit.Condition condition = (ledger, settings) -> {
            if (ledger.timeline() != (before == null ? 0 : before.lastRecorded())) return null;
            if (settings.get(Setting.RESERVED) >= timeline) return null;
            Check.that(timeline > ledger.timeline(), "a timeline's number is given again");
            BranchSettings next = settings.beginning(timeline, ledger.foreign(began, base.revision()), takeover);
            return takeover ? takeOver(next, timeline) : next;
        };
        return home.putBase(timeline, base, observed, new Commit(home, condition, List.of(began)));
    }

    /** Null if another cluster has been named meanwhile. An approval becomes the ruling, and lifts a refusal. */
    private @Nullable BranchSettings takeOver(BranchSettings trunk, long timeline) {
        Check.that(reason.equals(Fact.Began.MOVED) || listed.isNamed(cluster), "an unnamed cluster takes the trunk");
        if (!NAMING.stream().allMatch(each -> trunk.get(each).equals(listed.get(each)))) return null;
        BranchSettings next = trunk.with(Setting.CHOSEN_BRANCH, 0L);
        if (listed.awaited() != cluster)
            return next.with(Setting.HEIR, Setting.Claim.NONE).with(Setting.ASKING, List.of());
        long settled = trunk.get(Setting.APPROVAL).timeline() - 1;
        return Approvals.ruling(next, timeline, settled).listing(Setting.REFUSED, cluster, false);
    }

    /** Two writers of one cluster get the same number, so that only one begins; or 0 if the other is in the trunk. */
    private long reserve(Archive trunk) throws IOException {
        AtomicLong number = new AtomicLong();
        boolean given = trunk.journal().append(ledger -> {
            BranchSettings settings = trunk.branchSettings(ledger);
            if (ledger.timeline() > listed.lastBegun() && settings.clusterId() == cluster) return null;
            long reserved = settings.get(Setting.RESERVED);
            long last = Math.max(Math.max(listed.lastNumber(), ledger.timeline()), reserved);
            boolean own = last == reserved && settings.get(Setting.RESERVED_FOR).contains(cluster);
            number.set(own && last > listed.lastBegun() ? last : last + 1);
            return settings.with(Setting.RESERVED, number.get())
                    .with(Setting.RESERVED_FOR, List.of(cluster))
                    .facts();
        });
        return given ? number.get() : 0;
    }
}
