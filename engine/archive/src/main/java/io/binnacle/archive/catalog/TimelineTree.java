package io.binnacle.archive.catalog;

import io.binnacle.archive.journal.Fact;
import io.binnacle.base.Check;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Which branch of an archive is the main one, and which await a person's ruling. The trunk comes first. */
public record TimelineTree(List<Branch> branches) {
    public Branch trunk() {
        return branches.getFirst();
    }

    /** One of the trunk's settings, which say whose the store is. */
    public <T> T get(Setting<T> setting) {
        return trunk().settings().get(setting);
    }

    /** The branches with a timeline that a cluster may still continue. */
    public List<Branch> open() {
        return open(unused -> true);
    }

    public List<Branch> open(Predicate<Branch> wanted) {
        return branches.stream()
                .filter(each -> each.head() != null && wanted.test(each) && !hasMoved(each))
                .toList();
    }

    /** The branch that a restore takes, unless there is an {@link Ambiguity}. */
    public Branch main() {
        List<Branch> open = open();
        Branch chosen = numbered(get(Setting.CHOSEN_BRANCH));
        return chosen != null && open.contains(chosen) ? chosen : open.isEmpty() ? trunk() : open.getFirst();
    }

    /** Whether its cluster has gone on in the trunk. */
    public boolean hasMoved(Branch branch) {
        return branch.number() != 0 && trunk().origins.stream().anyMatch(one -> one.isMoveOf(branch.lastRecorded()));
    }

    public @Nullable Branch numbered(long number) {
        return first(branches, each -> each.number() == number);
    }

    /** The branch that has a timeline, or had it. */
    public @Nullable Branch holderOf(long timeline) {
        return first(branches, each -> first(each.origins, origin -> origin.timeline() == timeline) != null);
    }

    /** The beginnings of all timelines, also of those that are pruned. */
    public List<Fact.Began> origins() {
        return branches.stream().flatMap(each -> each.origins.stream()).toList();
    }

    private static <T> @Nullable T first(List<T> all, Predicate<T> wanted) {
        return all.stream().filter(wanted).findFirst().orElse(null);
    }

    /** The timeline that a cluster was restored from, as its id shows; 0 if there is none. */
    public long sourceOf(long cluster) {
        Fact.Began source = first(origins(), one -> one.hasIssued(cluster));
        return source == null ? 0 : source.timeline();
    }

    /** The branch in which a cluster is backed up; null unless there is exactly one. */
    public @Nullable Branch ofCluster(long cluster) {
        List<Branch> own = open(each -> cluster != 0 && each.clusterId() == cluster);
        return own.size() == 1 ? own.getFirst() : null;
    }

    /** The highest number that a timeline has been given. A ruling can outlive the records of its timelines. */
    public long lastNumber() {
        return branches.stream().mapToLong(Branch::lastNumber).reduce(get(Setting.SETTLED), Math::max);
    }

    /** The highest number whose timeline has begun. */
    public long lastBegun() {
        return origins().stream().mapToLong(Fact.Began::timeline).reduce(0, Math::max);
    }

    /** Whether a cluster has begun a timeline with this number or a higher one. */
    public boolean hasBegun(long cluster, long from) {
        return first(origins(), one -> one.clusterId() == cluster && one.timeline() >= from) != null;
    }

    /** The cluster that a person has accepted, and that has yet to begin its timeline; 0 if there is none. */
    public long awaited() {
        Setting.Claim approval = get(Setting.APPROVAL);
        return hasBegun(approval.cluster(), approval.timeline()) ? 0 : approval.cluster();
    }

    /** Whether a person has accepted a cluster, or its member has restored it from what is still the main timeline. */
    public boolean isNamed(long cluster) {
        Setting.Claim heir = get(Setting.HEIR);
        Timeline main = main().head();
        boolean succeeds = cluster == heir.cluster() && main != null && root(main.id()) == root(heir.timeline());
        return cluster != 0 && (succeeds || cluster == awaited());
    }

    /** The branches that no person has ruled on. If the trunk is lost and none is chosen, that is all of them. */
    public List<Branch> unruled() {
        Branch main = main();
        if (main.number() != 0 && main.number() != get(Setting.CHOSEN_BRANCH)) return open();
        return open(each -> {
            long root = root(Check.present(each.head()).id());
            return !each.equals(main) && (root == root(get(Setting.CHOSEN)) || root > get(Setting.SETTLED));
        });
    }

    /** The timeline that this one goes on from by moves and returns, through which a cluster keeps its standing. */
    private long root(long timeline) {
        Fact.Began later = first(origins(), one -> one.timeline() == timeline && (one.isMove() || one.isReturn()));
        return later == null || later.parent() >= timeline ? timeline : root(later.parent());
    }
}
