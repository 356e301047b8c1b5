package io.binnacle.archive.catalog;

import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Tip;
import io.binnacle.base.Check;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Which branch of an archive is the main one, and which others await a person's ruling. Immutable. */
public final class Lineage {
    private final List<Branch> branches;
    private final List<Fact.Began> origins;
    private final List<Branch> open;
    private final Branch main;

    /** Takes the trunk, and then the others in the order of their numbers. */
    public Lineage(List<Branch> branches) {
        this.branches = List.copyOf(branches);
        origins = branches.stream().flatMap(Branch::origins).distinct().toList();
        open = branches.stream()
                .filter(each -> each.head() != null && !hasMoved(each))
                .toList();
        main = open.stream().filter(this::isChosen).findFirst().orElse(open.isEmpty() ? trunk() : open.getFirst());
    }

    public List<Branch> branches() {
        return branches;
    }

    public Branch trunk() {
        return branches.getFirst();
    }

    public Ownership ownership() {
        return trunk().profile().ownership();
    }

    /** The branches with a timeline that a cluster may still continue. */
    public List<Branch> open() {
        return open;
    }

    /** Those of them whose newest timeline this is. A stored archive may have a number twice. */
    public List<Branch> openAt(long timeline) {
        return open.stream().filter(each -> each.hasHead(timeline)).toList();
    }

    /** The branch that a restore takes, unless there is a {@link Doubt}. */
    public Branch main() {
        return main;
    }

    /** Whether a person has chosen this branch, whose cluster has yet to move to the trunk. */
    public boolean isChosen(Branch branch) {
        return branch.number() != 0 && branch.number() == ownership().ruling().branch();
    }

    /** Whether its cluster has gone on in the trunk. */
    public boolean hasMoved(Branch branch) {
        Tip tip = branch.tip();
        return !branch.equals(trunk())
                && tip != null
                && origins.stream().anyMatch(origin -> origin.isMove() && origin.parent() == tip.timeline());
    }

    public @Nullable Branch numbered(long number) {
        return sole(branches.stream().filter(each -> each.number() == number));
    }

    /** The branch that has a timeline, or had it. */
    public @Nullable Branch holderOf(long timeline) {
        return branches.stream()
                .filter(each -> each.origins().anyMatch(origin -> origin.timeline() == timeline))
                .findFirst()
                .orElse(null);
    }

    /** The beginnings of all timelines, also of those that are pruned. */
    public List<Fact.Began> origins() {
        return origins;
    }

    /** The timeline that a cluster was restored from, as its id shows; 0 if there is none. */
    public long sourceOf(long cluster) {
        return origins.stream()
                .filter(origin -> origin.hasIssued(cluster))
                .mapToLong(Fact.Began::timeline)
                .findFirst()
                .orElse(0);
    }

    /** The branch in which a cluster is backed up; null unless there is exactly one. */
    public @Nullable Branch ofCluster(long cluster) {
        return sole(open.stream().filter(each -> cluster != 0 && each.profile().clusterId() == cluster));
    }

    private static @Nullable Branch sole(Stream<Branch> matches) {
        List<Branch> all = matches.toList();
        return all.size() == 1 ? all.getFirst() : null;
    }

    /** The highest number that a timeline has been given. A ruling can outlive the records of its timelines. */
    public long lastNumber() {
        return branches.stream()
                .mapToLong(Branch::lastNumber)
                .reduce(ownership().ruling().lastKnown(), Math::max);
    }

    /** The highest number whose timeline has begun. */
    public long lastBegun() {
        return origins.stream().mapToLong(Fact.Began::timeline).reduce(0, Math::max);
    }

    /** Whether a cluster has begun a timeline with this number or a higher one. */
    public boolean hasBegun(long cluster, long from) {
        return origins.stream().anyMatch(origin -> origin.clusterId() == cluster && origin.timeline() >= from);
    }

    /** Whether a person has accepted this cluster, and it has yet to begin its timeline. */
    public boolean awaits(long cluster) {
        Ownership.Claim consent = ownership().consent();
        return cluster != 0 && consent.cluster() == cluster && !hasBegun(cluster, consent.timeline());
    }

    Opening.Ground groundFor(long cluster) {
        if (awaits(cluster)) return new Opening.Ground.Accepted(ownership().consent());
        Ownership.Claim heir = ownership().heir();
        Timeline head = main.head();
        boolean succeeds =
                heir.cluster() == cluster && head != null && asOf(heir.timeline(), head.origin()) == heir.timeline();
        return succeeds ? new Opening.Ground.Heir(heir) : Opening.Ground.NONE;
    }

    /** The branches that no person has ruled on. If the trunk is lost and none is chosen, that is all of them. */
    public List<Branch> doubtful() {
        if (!main.equals(trunk()) && !isChosen(main)) return open;
        return open.stream()
                .filter(each -> !each.equals(main) && !isPassedOver(each))
                .toList();
    }

    private boolean isPassedOver(Branch branch) {
        Ownership.Ruling ruling = ownership().ruling();
        return ruling.passesOver(
                asOf(ruling.lastKnown(), Check.present(branch.head()).origin()));
    }

    /** The timeline that a cluster had when {@code last} was the newest. A move or a return keeps its standing. */
    private long asOf(long last, Fact.Began origin) {
        if (origin.timeline() <= last || !(origin.isMove() || origin.isReturn())) return origin.timeline();
        return origins.stream()
                .filter(parent -> parent.timeline() == origin.parent() && parent.timeline() < origin.timeline())
                .findFirst()
                .map(parent -> asOf(last, parent))
                .orElse(origin.parent());
    }
}
