package io.binnacle.client.status;

import io.binnacle.api.status.Certificate;
import io.binnacle.base.Release;
import io.binnacle.base.json.JsonWriter;
import io.binnacle.base.text.ReportText;
import io.binnacle.client.diagnosis.BackupStatus;
import io.binnacle.client.diagnosis.Checkup;
import io.binnacle.client.diagnosis.ClusterHealth;
import io.binnacle.client.diagnosis.ClusterStatus;
import io.binnacle.client.diagnosis.HashCheck;
import io.binnacle.client.diagnosis.HealthFinding;
import io.binnacle.client.diagnosis.MemberMetrics;
import io.binnacle.client.diagnosis.MemberReport;
import io.binnacle.client.diagnosis.MemberStatus;
import io.binnacle.client.diagnosis.QuotaTrend;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A status for programs, as docs/operations/status.md describes it. Fields may be added, but never changed. */
public final class StatusJson {
    private static final int PREFIXES_MAX = 20;

    private StatusJson() {}

    /** One object, with these findings. */
    public static String of(ClusterStatus status, List<HealthFinding> findings) {
        return begin(status, status.verdict(), findings, null).close('}').toString();
    }

    /** The object of its status, with the checkup's verdict, these findings and some more fields. */
    public static String of(Checkup checkup, List<HealthFinding> findings) {
        JsonWriter json = begin(checkup.status(), checkup.verdict(), findings, checkup);
        QuotaTrend trend = checkup.trend().orElse(null);
        if (trend == null) {
            json.field("trend", null);
        } else {
            json.name("trend")
                    .open('{')
                    .field("bytesPerHour", trend.bytesPerHour())
                    .field("measuredSeconds", seconds(trend.measured()))
                    .field("untilFullSeconds", seconds(trend.untilFull()))
                    .close('}');
        }
        json.name("prefixes").open('[');
        checkup.prefixes().stream()
                .limit(PREFIXES_MAX)
                .forEach(prefix -> json.open('{')
                        .field("name", prefix.name())
                        .field("keys", prefix.keys())
                        .field("bytes", prefix.bytes())
                        .field("refused", prefix.refused())
                        .close('}'));
        json.close(']');
        HashCheck hashes = checkup.hashes();
        if (hashes == null || hashes.sides().isEmpty()) {
            json.field("hashes", null);
        } else {
            json.name("hashes")
                    .open('{')
                    .field("revision", hashes.revision())
                    .field("differ", hashes.differs())
                    .field("outvoted", hashes.outvoted())
                    .close('}');
        }
        BackupStatus backup = checkup.backup();
        if (backup == null) return json.field("backup", null).close('}').toString();
        return json.name("backup")
                .open('{')
                .field("source", backup.source())
                .field("ageSeconds", seconds(backup.age()))
                .field("problem", backup.problem())
                .close('}')
                .close('}')
                .toString();
    }

    private static @Nullable Long seconds(@Nullable Duration time) {
        return time == null ? null : time.toSeconds();
    }

    private static JsonWriter begin(
            ClusterStatus status, ClusterHealth verdict, List<HealthFinding> findings, @Nullable Checkup checkup) {
        JsonWriter json = new JsonWriter(new StringBuilder())
                .open('{')
                .field("verdict", ReportText.of(verdict))
                .field("time", status.time())
                .field("clusterId", id(status.clusterId()))
                .field("leader", id(status.leader()))
                .field("voters", status.complete() ? status.voters() : null)
                .field("healthyVoters", status.healthyVoters())
                .field("tolerance", status.complete() ? status.tolerance().orElseThrow() : null);
        json.name("members").open('[');
        for (MemberStatus member : status.members()) {
            member(json, status, member);
            if (checkup != null) checkup.syncSeconds(member).ifPresent(seconds -> json.field("syncSeconds", seconds));
            MemberMetrics vitals = member.vitals();
            if (checkup != null && vitals != null) {
                json.field("residentBytes", vitals.residentBytes() == 0 ? null : vitals.residentBytes());
            }
            json.close('}');
        }
        json.close(']').name("alarms").open('[');
        for (ClusterStatus.Alarm alarm : status.alarms()) {
            json.open('{')
                    .field("type", alarm.type())
                    .field("member", id(alarm.memberId()))
                    .close('}');
        }
        json.close(']').name("certificates").open('[');
        for (Certificate certificate : status.certificates()) {
            json.open('{')
                    .field("subject", certificate.subject())
                    .field("notBefore", certificate.notBefore())
                    .field("notAfter", certificate.notAfter())
                    .field("state", ReportText.of(certificate.age(status.time())))
                    .field("holders", certificate.holders())
                    .close('}');
        }
        json.close(']').name("findings").open('[');
        for (HealthFinding finding : findings) {
            json.open('{')
                    .field("verdict", ReportText.of(finding.verdict()))
                    .field("text", finding.text())
                    .field("check", finding.check())
                    .field("cure", finding.cure())
                    .close('}');
        }
        return json.close(']');
    }

    private static void member(JsonWriter json, ClusterStatus status, MemberStatus member) {
        json.open('{')
                .field("id", id(member.id()))
                .field("name", member.name())
                .field("endpoint", member.endpoint())
                .field("learner", member.learner())
                .field("state", ReportText.of(member.state()))
                .field("error", member.error());
        if (member.role() == MemberStatus.Role.STANDBY) {
            Duration lag = member.standby() == null ? null : member.standby().lag();
            json.field("standby", true).field("lagMillis", lag == null ? null : lag.toMillis());
        }
        MemberReport sample = member.sample();
        if (sample != null) {
            json.field("server", ReportText.of(sample.server()))
                    .field("version", sample.version())
                    .field("committedIndex", sample.committedIndex())
                    .field("appliedIndex", sample.appliedIndex())
                    .field("lag", status.lag(member).orElseThrow())
                    .field("fileBytes", sample.fileBytes())
                    .field("inUseBytes", sample.inUseBytes())
                    .field("chargedBytes", sample.chargedBytes())
                    .field("quotaBytes", sample.quotaBytes() == 0 ? null : sample.quotaBytes());
            Release release = sample.release();
            if (release != null) json.field("release", release.version()).field("commit", release.commit());
            MemberMetrics.Volume volume = member.volume();
            if (volume != null) json.field("diskFreeBytes", volume.freeBytes()).field("diskBytes", volume.sizeBytes());
            if (sample.autopilot() != null) sample.autopilot().write(json.name("autopilot"));
        }
    }

    /** In hexadecimal, as etcdctl takes it. As a number, it would be rounded by most readers of JSON. */
    private static @Nullable String id(long id) {
        return id == 0 ? null : Long.toHexString(id);
    }
}
