package io.binnacle.client.diagnosis;

import io.binnacle.api.status.Space;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster's status, with the further measurements from which {@code binnacle doctor} predicts problems.
 *
 * @param earlier an earlier status of the same cluster, which gives rates; null if there is none
 * @param prefixes largest first; empty if they are unknown
 * @param backup null if backups were not checked
 * @param hashes null if no comparison was tried
 */
public record Checkup(
        ClusterStatus status,
        @Nullable ClusterStatus earlier,
        List<Space.Prefix> prefixes,
        @Nullable BackupStatus backup,
        @Nullable HashCheck hashes) {
    /** With fewer recent syncs than this, the mean since the member started is the better estimate. */
    private static final int RECENT_SYNCS_MIN = 3;

    private static final double HOUR_MILLIS = 3_600_000;

    public Checkup {
        prefixes = List.copyOf(prefixes);
    }

    public Checkup with(HashCheck compared) {
        return new Checkup(status, earlier, prefixes, backup, compared);
    }

    /** What is wrong or about to be, worst first. It includes the findings of the status. */
    public List<HealthFinding> findings() {
        boolean saysMore = hashes != null && hashes.differs();
        Stream<HealthFinding> known = status.findings().stream()
                .filter(each -> !(saysMore && each.check().equals("hashes")));
        return Stream.concat(known, Prognosis.of(this).stream())
                .sorted(HealthFinding.WORST_FIRST)
                .toList();
    }

    /** The worst finding's verdict. */
    public ClusterHealth verdict() {
        return ClusterHealth.of(findings());
    }

    /** The member with the least room: the one that will raise the alarm. */
    public Optional<MemberStatus> fullest() {
        return status.withoutStandbys().stream()
                .filter(member -> member.sample() != null)
                .min(Comparator.comparingLong(Checkup::roomBytes));
    }

    private static long roomBytes(MemberStatus member) {
        MemberReport sample = member.sample();
        if (sample == null) return Long.MAX_VALUE;
        return (sample.quotaBytes() == 0 ? Long.MAX_VALUE : sample.quotaBytes()) - sample.chargedBytes();
    }

    /** How fast the {@link #fullest} member grows: by its own measurement, or else since the earlier status. */
    public Optional<QuotaTrend> trend() {
        MemberStatus member = fullest().orElse(null);
        MemberReport now = member == null ? null : member.sample();
        if (member == null || now == null) return Optional.empty();
        Space space = now.space();
        if (space.trend().isPositive())
            return Optional.of(QuotaTrend.of(now, space.growthBytesPerHour(), space.trend()));
        MemberStatus before = before(member);
        MemberReport then = before == null ? null : before.sample();
        if (earlier == null || before == null || then == null) return Optional.empty();
        Duration measured = before.vitals() == null || member.vitals() == null
                ? Duration.between(earlier.time(), status.time())
                : Duration.between(before.vitals().time(), member.vitals().time());
        if (measured.toMillis() <= 0) return Optional.empty();
        long grownBytes = now.chargedBytes() - then.chargedBytes();
        return Optional.of(QuotaTrend.of(now, (long) (HOUR_MILLIS * grownBytes / measured.toMillis()), measured));
    }

    /** The mean time of a sync of the member's log: since the earlier status, or else since the member started. */
    public OptionalDouble syncSeconds(MemberStatus member) {
        MemberMetrics vitals = member.vitals();
        if (vitals == null || vitals.logSyncs().count() == 0) return OptionalDouble.empty();
        MemberMetrics.Timing all = vitals.logSyncs();
        MemberStatus before = before(member);
        if (before != null && before.vitals() != null) {
            long count = all.count() - before.vitals().logSyncs().count();
            double seconds = all.seconds() - before.vitals().logSyncs().seconds();
            if (count >= RECENT_SYNCS_MIN && seconds >= 0) return OptionalDouble.of(seconds / count);
        }
        return OptionalDouble.of(all.seconds() / all.count());
    }

    private @Nullable MemberStatus before(MemberStatus member) {
        return earlier == null ? null : earlier.member(member.id()).orElse(null);
    }
}
