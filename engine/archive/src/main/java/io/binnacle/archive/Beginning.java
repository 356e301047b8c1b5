package io.binnacle.archive;

import io.binnacle.archive.catalog.Arrival;
import io.binnacle.archive.catalog.Branch;
import io.binnacle.archive.catalog.Lineage;
import io.binnacle.archive.catalog.Opening;
import io.binnacle.archive.catalog.Ownership;
import io.binnacle.archive.catalog.Profile;
import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Item;
import io.binnacle.archive.journal.Observation;
import io.binnacle.archive.journal.Tip;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Begins a timeline: finds it a number, makes its branch if that is new, and stores its first base. */
record Beginning(Archive trunk, Opening opening) {

    /** Returns null if what the opening rests on no longer holds. */
    @Nullable
    Item store(BaseFile base, Observation observed) throws IOException {
        long timeline = opening.branch() == 0 ? opening.lineage().lastNumber() + 1 : reserve();
        if (timeline == 0) return null;
        Archive home = trunk.at(opening.branch() == Opening.NEW_BRANCH ? timeline : opening.branch());
        if (opening.branch() == Opening.NEW_BRANCH) {
            Profile rules = trunk.profile();
            home.configure(0, own -> own.keepingLike(rules, trunk.now()).withoutInherited());
        }
        Branch listed = opening.lineage().numbered(opening.branch());
        Tip after = listed == null ? null : listed.tip();
        Arrival from = opening.arrival();
        Fact.Began began = new Fact.Began(
                timeline, opening.clusterId(), from.parent(), from.parentRevision(), opening.reason(), base.taken());
        boolean vouched = !opening.ground().equals(Opening.Ground.NONE);
        Commit.Condition condition = (ledger, profile) -> {
            if (ledger.timeline() != (after == null ? 0 : after.timeline())) return null;
            if (profile.ownership().reserved().timeline() >= timeline) return null;
            Ownership next = profile.ownership().beginning(timeline, opening.ground());
            if (next == null) return null;
            return profile.with(next).beginning(timeline, ledger.foreign(began, base.revision()), vouched);
        };
        return home.putBase(timeline, base, observed, new Commit(home, condition, List.of(began)));
    }

    /**
     * Has the trunk give a number. Two writers of one cluster get the same, so that only one of them begins. Returns 0
     * if the other has begun in the trunk.
     */
    private long reserve() throws IOException {
        Lineage listed = opening.lineage();
        long cluster = opening.clusterId();
        AtomicLong number = new AtomicLong();
        trunk.journal().append(ledger -> {
            Profile profile = trunk.profile(ledger);
            number.set(0);
            if (ledger.timeline() > listed.lastBegun() && profile.clusterId() == cluster) return null;
            Ownership.Claim reserved = profile.ownership().reserved();
            long last = Math.max(Math.max(listed.lastNumber(), ledger.timeline()), reserved.timeline());
            boolean unused = last > listed.lastBegun() && reserved.equals(new Ownership.Claim(cluster, last));
            number.set(unused ? last : last + 1);
            return profile.with(profile.ownership().reserving(new Ownership.Claim(cluster, number.get())))
                    .facts();
        });
        return number.get();
    }
}
