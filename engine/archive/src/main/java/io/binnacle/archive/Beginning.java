package io.binnacle.archive;

import io.binnacle.archive.catalog.Consent;
import io.binnacle.archive.catalog.Opening;
import io.binnacle.archive.catalog.Profile;
import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Item;
import io.binnacle.archive.journal.Observation;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Begins a timeline: finds it a number, makes its branch if that is new, and stores its first base. */
record Beginning(Archive trunk, Opening opening) {

    /** Returns null if what the opening rests on no longer holds. */
    @Nullable
    Item store(BaseFile base, Observation observed) throws IOException {
        long timeline = opening.branch() == 0 ? opening.lastNumber() + 1 : reserve();
        if (timeline == 0) return null;
        Archive home = trunk.at(opening.branch() == Opening.NEW_BRANCH ? timeline : opening.branch());
        if (opening.branch() == Opening.NEW_BRANCH) {
            Profile rules = trunk.profile();
            home.configure(0, own -> own.keepingLike(rules, trunk.now()).withoutInherited());
        }
        Fact.Began began = new Fact.Began(
                timeline,
                opening.clusterId(),
                opening.parent(),
                opening.parentRevision(),
                opening.reason(),
                base.taken());
        Consent consent = opening.consent();
        Commit.Condition condition = (ledger, profile) -> {
            if (ledger.timeline() != opening.after() || profile.lastReserved() >= timeline) return null;
            if (consent != null && !consent.equals(profile.consent())) return null;
            boolean vouched = consent != null || opening.parent() != 0;
            Profile begun = profile.beginning(timeline, ledger.foreign(began, base.revision()), vouched);
            if (home.branch() != 0) return begun.forking(opening.fork());
            return consent == null
                    ? begun
                    : begun.choosing(0, timeline, opening.clusterId(), began.isMove() ? profile.settled() : timeline);
        };
        return home.putBase(timeline, base, observed, new Commit(home, condition, List.of(began)));
    }

    /**
     * Has the trunk give a number. Two writers of one cluster get the same, so that only one of them begins. Returns 0
     * if the other has begun in the trunk.
     */
    private long reserve() throws IOException {
        AtomicLong number = new AtomicLong();
        trunk.journal().append(ledger -> {
            Profile profile = trunk.profile(ledger);
            number.set(0);
            if (ledger.timeline() > opening.lastBegun() && profile.clusterId() == opening.clusterId()) return null;
            long last = Math.max(Math.max(opening.lastNumber(), ledger.timeline()), profile.lastReserved());
            boolean unused = last == profile.lastReserved()
                    && last > opening.lastBegun()
                    && profile.isReservedFor(opening.clusterId());
            number.set(unused ? last : last + 1);
            return profile.reserving(number.get(), opening.clusterId()).facts();
        });
        return number.get();
    }
}
