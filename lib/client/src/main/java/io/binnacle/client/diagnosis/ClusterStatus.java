package io.binnacle.client.diagnosis;

import io.binnacle.api.status.AutopilotStatus;
import io.binnacle.api.status.Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A cluster as one observer saw it.
 *
 * @param time when, by the observer's clock
 * @param clusterId 0 if unknown
 * @param complete whether the members are those of the member list, rather than just those that answered
 * @param gaps what kept the observer from seeing more
 */
public record ClusterStatus(
        Instant time,
        long clusterId,
        boolean complete,
        List<MemberStatus> members,
        List<Alarm> alarms,
        List<Certificate> certificates,
        List<HealthFinding> gaps) {
    /** A lag up to this is ignored, since a busy cluster commits that much while its members are being asked. */
    private static final long CAUGHT_UP_ENTRIES_MAX = 1_000;

    /** An active alarm, such as {@code NOSPACE}. The member may have been removed since, or be 0. */
    public record Alarm(long memberId, String type) {}

    /** Something that a member's autopilot did. */
    public record Action(Instant time, String member, String action, String reason) {}

    public ClusterStatus {
        members = List.copyOf(members);
        alarms = List.copyOf(alarms);
        certificates = List.copyOf(certificates);
        gaps = List.copyOf(gaps);
    }

    /** The members on which the cluster's health depends. */
    List<MemberStatus> withoutStandbys() {
        return members.stream()
                .filter(each -> each.role() != MemberStatus.Role.STANDBY)
                .toList();
    }

    public int voters() {
        return (int) members.stream().filter(member -> !member.learner()).count();
    }

    /**
     * The number of voters through which an entry was committed, and of hidden ones. Even one proves that there is a
     * quorum.
     */
    public int healthyVoters() {
        return (int) members.stream()
                .filter(each -> each.commits() || (each.state() == MemberStatus.State.HIDDEN && !each.learner()))
                .count();
    }

    /**
     * This status with the unreachable members hidden that are {@link #isConnected connected}. That proves less than an
     * answer, so it is for showing and not for changing a cluster.
     *
     * @param expected the members that ought to answer, and so stay unreachable
     */
    public ClusterStatus trustingPeers(Predicate<MemberStatus> expected) {
        List<MemberStatus> shown = members.stream()
                .map(each -> each.state() == MemberStatus.State.UNREACHABLE && isConnected(each) && !expected.test(each)
                        ? each.hidden()
                        : each)
                .toList();
        return new ClusterStatus(time, clusterId, complete, shown, alarms, certificates, gaps);
    }

    /** How many more voters may fail, at least, before the quorum is lost; empty if the members are not all known. */
    public OptionalInt tolerance() {
        return complete ? OptionalInt.of(Math.max(0, healthyVoters() - (voters() / 2 + 1))) : OptionalInt.empty();
    }

    /** The leader's id, or 0. A member that is cut off may name an earlier one, so the longest log decides. */
    public long leader() {
        return samples(withoutStandbys())
                .filter(sample -> sample.leader() != 0)
                .max(Comparator.comparingLong(MemberReport::committedIndex))
                .map(MemberReport::leader)
                .orElse(0L);
    }

    /** The largest quota that a voter reports; 0 if none does. */
    public long quotaBytes() {
        return samples(members.stream().filter(each -> !each.learner()).toList())
                .mapToLong(MemberReport::quotaBytes)
                .max()
                .orElse(0);
    }

    /** How many committed entries a member has yet to apply; empty if it did not answer. */
    public OptionalLong lag(MemberStatus member) {
        MemberReport own = member.sample();
        if (own == null) return OptionalLong.empty();
        long committed = samples().mapToLong(MemberReport::committedIndex).max().orElse(0);
        return OptionalLong.of(Math.max(0, committed - own.appliedIndex()));
    }

    /** Whether a member has applied about all that is committed. */
    public boolean isCaughtUp(MemberStatus member) {
        return lag(member).orElse(Long.MAX_VALUE) <= CAUGHT_UP_ENTRIES_MAX;
    }

    /** Whether a healthy member is connected to this one, which then runs although the observer may not reach it. */
    public boolean isConnected(MemberStatus member) {
        return members.stream()
                .anyMatch(each -> each.commits()
                        && each.vitals() != null
                        && each.vitals().connectedPeers().contains(member.id()));
    }

    /** The members that are sending their database to this one. */
    List<MemberStatus> senders(MemberStatus receiver) {
        return members.stream()
                .filter(each ->
                        each.vitals() != null && each.vitals().receivers().contains(receiver.id()))
                .toList();
    }

    /** What the members that answered say about themselves. */
    public Stream<MemberReport> samples() {
        return samples(members);
    }

    /** What the autopilots of all members did, oldest first. */
    public List<Action> actions() {
        List<Action> actions = new ArrayList<>();
        for (MemberStatus member : members) {
            AutopilotStatus autopilot =
                    member.sample() == null ? null : member.sample().autopilot();
            if (autopilot == null) continue;
            for (AutopilotStatus.Taken taken : autopilot.actions()) {
                actions.add(new Action(taken.time(), member.label(), taken.action(), taken.reason()));
            }
        }
        actions.sort(Comparator.comparing(Action::time));
        return actions;
    }

    public Optional<MemberStatus> member(long id) {
        return members.stream().filter(member -> member.id() == id).findFirst();
    }

    /** The member's name, or its id in hex if the name is unknown. */
    public String label(long memberId) {
        return member(memberId).map(MemberStatus::label).orElse(Long.toHexString(memberId));
    }

    /** What is wrong, worst first. */
    public List<HealthFinding> findings() {
        return Diagnosis.of(this);
    }

    /** The worst finding's verdict. */
    public ClusterHealth verdict() {
        return ClusterHealth.of(findings());
    }

    private static Stream<MemberReport> samples(List<MemberStatus> members) {
        return members.stream().flatMap(member -> Stream.ofNullable(member.sample()));
    }
}
