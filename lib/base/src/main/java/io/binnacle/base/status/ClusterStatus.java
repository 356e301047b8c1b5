package io.binnacle.base.status;

import io.binnacle.base.status.MemberStatus.State;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;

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
        List<Finding> gaps) {

    /** An active alarm, such as {@code NOSPACE}. The member may have been removed since, or be 0. */
    public record Alarm(long memberId, String type) {}

    /** Copies the lists. */
    public ClusterStatus {
        members = List.copyOf(members);
        alarms = List.copyOf(alarms);
        certificates = List.copyOf(certificates);
        gaps = List.copyOf(gaps);
    }

    /** The number of members with a vote. */
    public int voters() {
        return (int) members.stream().filter(member -> !member.learner()).count();
    }

    /** The number of voters through which an entry was committed. Even one proves that there is a quorum. */
    public int healthyVoters() {
        return (int) members.stream()
                .filter(member -> !member.learner() && member.state() == State.HEALTHY)
                .count();
    }

    /** How many more voters may fail, at least, before the quorum is lost; empty if the members are not all known. */
    public OptionalInt tolerance() {
        return complete ? OptionalInt.of(Math.max(0, healthyVoters() - (voters() / 2 + 1))) : OptionalInt.empty();
    }

    /** The leader's id, or 0. A member that is cut off may name an earlier one, so the longest log decides. */
    public long leader() {
        return samples().stream()
                .filter(sample -> sample.leader() != 0)
                .max(Comparator.comparingLong(Sample::committedIndex))
                .map(Sample::leader)
                .orElse(0L);
    }

    /** How many committed entries a member has yet to apply; empty if it did not answer. */
    public OptionalLong lag(MemberStatus member) {
        Sample own = member.sample();
        if (own == null) return OptionalLong.empty();
        long committed =
                samples().stream().mapToLong(Sample::committedIndex).max().orElse(0);
        return OptionalLong.of(Math.max(0, committed - own.appliedIndex()));
    }

    /** What a person calls the member with this id. */
    public String label(long memberId) {
        return members.stream()
                .filter(member -> member.id() == memberId)
                .map(MemberStatus::label)
                .findFirst()
                .orElse(Long.toHexString(memberId));
    }

    /** What is wrong, worst first. */
    public List<Finding> findings() {
        return Diagnosis.of(this);
    }

    /** The worst finding's verdict. */
    public Verdict verdict() {
        List<Finding> findings = findings();
        return findings.isEmpty() ? Verdict.HEALTHY : findings.getFirst().verdict();
    }

    private List<Sample> samples() {
        return members.stream()
                .<Sample>mapMulti((member, samples) -> {
                    Sample sample = member.sample();
                    if (sample != null) samples.accept(sample);
                })
                .toList();
    }
}
