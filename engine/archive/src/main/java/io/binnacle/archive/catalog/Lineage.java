package io.binnacle.archive.catalog;

import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Tip;
import io.binnacle.base.Check;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Which branch of an archive is the main one, and which others put that in doubt. Immutable. */
public final class Lineage {
    /** A cluster that has been backed up for this much longer than another may have replaced it. */
    private static final Duration OUTLIVING = Duration.ofMinutes(10);

    private final List<Branch> branches;
    private final Profile settings;
    private final Set<Long> moved;
    private final List<Branch> open;
    private final Branch main;

    /** Takes the trunk, and then the others in the order of their numbers. */
    public Lineage(List<Branch> branches) {
        this.branches = List.copyOf(branches);
        settings = trunk().profile();
        moved = trunk().facts(Fact.Began.class).stream()
                .filter(Fact.Began::isMove)
                .map(Fact.Began::parent)
                .collect(Collectors.toSet());
        open = branches.stream()
                .filter(each -> each.head() != null && !hasMoved(each))
                .toList();
        main = open.stream().filter(this::isAccepted).findFirst().orElse(open.isEmpty() ? trunk() : open.getFirst());
    }

    public List<Branch> branches() {
        return branches;
    }

    public Branch trunk() {
        return branches.getFirst();
    }

    /** The branches with a timeline that a cluster may still continue. */
    public List<Branch> open() {
        return open;
    }

    /** Those of them whose newest timeline this is. Earlier releases may have given a number twice. */
    public List<Branch> openAt(long timeline) {
        return open.stream().filter(each -> each.hasHead(timeline)).toList();
    }

    /** The branch that a restore takes, unless there is a {@link #doubt}. */
    public Branch main() {
        return main;
    }

    /** Whether an operator has chosen this branch, whose cluster has yet to move to the trunk. */
    boolean isAccepted(Branch branch) {
        return branch.number() != 0 && branch.number() == settings.acceptedBranch();
    }

    /** Whether its cluster has gone on in the trunk. */
    public boolean hasMoved(Branch branch) {
        Tip tip = branch.tip();
        return !branch.equals(trunk()) && tip != null && moved.contains(tip.timeline());
    }

    public @Nullable Branch numbered(long number) {
        return sole(branches.stream().filter(each -> each.number() == number));
    }

    /** The branch that has a timeline, or had it. */
    public @Nullable Branch holderOf(long timeline) {
        return branches.stream()
                .filter(each -> origins(each).anyMatch(origin -> origin.timeline() == timeline))
                .findFirst()
                .orElse(null);
    }

    /** The beginnings of all timelines, also of those that are pruned. */
    public List<Fact.Began> origins() {
        return branches.stream().flatMap(Lineage::origins).distinct().toList();
    }

    private static Stream<Fact.Began> origins(Branch branch) {
        return Stream.concat(
                branch.facts(Fact.Began.class).stream(),
                branch.timelines().stream().map(Timeline::origin));
    }

    /** The timeline that a cluster was restored from, as its id shows; 0 if there is none. */
    public long sourceOf(long cluster) {
        return origins().stream()
                .filter(origin -> origin.hasIssued(cluster))
                .mapToLong(Fact.Began::timeline)
                .findFirst()
                .orElse(0);
    }

    /** The branch in which a cluster is backed up; null unless there is exactly one. */
    public @Nullable Branch ofCluster(long cluster) {
        return sole(open.stream().filter(each -> cluster != 0 && each.profile().clusterId() == cluster));
    }

    /** The branch whose cluster had a member at this peer URL and was not passed over; null unless there is one. */
    public @Nullable Branch ofMember(String peerUrl) {
        return sole(open.stream()
                .filter(each -> each.equals(main) || Check.present(each.head()).id() > settings.settled())
                .filter(each -> each.profile().mayHaveMember(peerUrl)));
    }

    private static @Nullable Branch sole(Stream<Branch> matches) {
        List<Branch> all = matches.toList();
        return all.size() == 1 ? all.getFirst() : null;
    }

    /** The highest number that a timeline has been given. */
    public long lastNumber() {
        return branches.stream().mapToLong(Branch::lastNumber).reduce(0, Math::max);
    }

    /** The highest number whose timeline has begun. */
    public long lastBegun() {
        return origins().stream().mapToLong(Fact.Began::timeline).reduce(0, Math::max);
    }

    /** What a consent for a cluster without a timeline refers to now. */
    public Position awaited() {
        Timeline head = main.head();
        return new Position(lastNumber() + 1, head == null ? 0 : head.last());
    }

    /** Whether a consent that has not lapsed lets this cluster begin the next timeline. */
    public boolean awaits(long cluster) {
        return new Consent(cluster, awaited()).equals(settings.consent());
    }

    /** The branches that may be the one that an operator means, other than the main one. */
    public List<Branch> doubtful() {
        return open.stream().filter(this::isInDoubt).toList();
    }

    public @Nullable Doubt doubt() {
        List<Branch> doubtful = doubtful();
        return doubtful.isEmpty()
                ? null
                : Doubt.between(Stream.concat(Stream.of(main), doubtful.stream())
                        .distinct()
                        .toList());
    }

    /** The doubt, or else that a cluster is being refused, with what to do; null if neither holds. */
    public @Nullable String objection() {
        Doubt doubt = doubt();
        if (doubt != null) return doubt.toString();
        return settings.refused().stream()
                .map(cluster -> "a second cluster (" + Long.toHexString(cluster)
                        + ") is trying to back up here, and is refused;"
                        + " stop its backup or give it another store. If it is the right one, run: "
                        + Consent.command(awaited().timeline(), cluster))
                .findFirst()
                .orElse(null);
    }

    private boolean isInDoubt(Branch branch) {
        boolean chosen = main.equals(trunk()) || isAccepted(main);
        if (!chosen) return true; // the trunk is lost
        Timeline head = Check.present(branch.head());
        if (branch.equals(main) || head.id() <= settings.settled()) return false;
        Consent consent = settings.consent();
        Position fork = branch.profile().fork();
        if (fork == null
                || (consent != null
                        && consent.awaited() != null
                        && consent.cluster() == head.origin().clusterId())) {
            return true;
        }
        if (fork.revision() == 0) return fork.timeline() >= settings.confirmed();
        if (!hasMainPassed(fork)) return true;
        // One that has run alone may be a recovery whose lost site has come back, for as long as it is backed up.
        Duration margin = branch.profile().ranAlone() ? OUTLIVING.negated() : OUTLIVING;
        return head.lastSign().isAfter(Check.present(main.head()).lastSign().plus(margin));
    }

    /** How far the main cluster has come. Its move to the trunk is no progress. */
    @Nullable
    Position mainPosition() {
        Timeline head = main.head();
        if (head == null) return null;
        Fact.Began origin = head.origin();
        boolean idle = origin.isMove() && head.last() == origin.parentRevision();
        return idle ? new Position(origin.parent(), head.last()) : Position.endOf(head);
    }

    private boolean hasMainPassed(Position fork) {
        Position now = mainPosition();
        return now != null && fork.precedes(now);
    }

    /** Whether a branch has been backed up for a while, in which the main cluster has stored no new revision. */
    public boolean runsAlone(Branch branch) {
        Position fork = branch.profile().fork();
        Timeline head = branch.head();
        return fork != null
                && head != null
                && !hasMainPassed(fork)
                && head.lastSign().isAfter(head.origin().time().plus(OUTLIVING));
    }
}
