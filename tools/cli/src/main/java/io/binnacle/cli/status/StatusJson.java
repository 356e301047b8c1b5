package io.binnacle.cli.status;

import static io.binnacle.cli.status.StatusText.word;

import io.binnacle.base.json.JsonWriter;
import io.binnacle.base.status.Certificate;
import io.binnacle.base.status.ClusterStatus;
import io.binnacle.base.status.Finding;
import io.binnacle.base.status.MemberStatus;
import io.binnacle.base.status.Sample;
import org.jspecify.annotations.Nullable;

/** A status for programs, as docs/operations/status.md describes it. Fields may be added, but never changed. */
final class StatusJson {
    private StatusJson() {}

    static String of(ClusterStatus status) {
        JsonWriter json = new JsonWriter(new StringBuilder())
                .open('{')
                .field("verdict", word(status.verdict()))
                .field("time", status.time())
                .field("clusterId", id(status.clusterId()))
                .field("leader", id(status.leader()))
                .field("voters", status.complete() ? status.voters() : null)
                .field("healthyVoters", status.healthyVoters())
                .field("tolerance", status.complete() ? status.tolerance().orElseThrow() : null);
        json.name("members").open('[');
        for (MemberStatus member : status.members()) member(json, status, member);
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
                    .field("state", word(certificate.age(status.time())))
                    .field("holders", certificate.holders())
                    .close('}');
        }
        json.close(']').name("findings").open('[');
        for (Finding finding : status.findings()) {
            json.open('{')
                    .field("verdict", word(finding.verdict()))
                    .field("text", finding.text())
                    .close('}');
        }
        return json.close(']').close('}').toString();
    }

    private static void member(JsonWriter json, ClusterStatus status, MemberStatus member) {
        json.open('{')
                .field("id", id(member.id()))
                .field("name", member.name())
                .field("endpoint", member.endpoint())
                .field("learner", member.learner())
                .field("state", word(member.state()))
                .field("error", member.error());
        Sample sample = member.sample();
        if (sample != null) {
            json.field("server", word(sample.server()))
                    .field("version", sample.version())
                    .field("committedIndex", sample.committedIndex())
                    .field("appliedIndex", sample.appliedIndex())
                    .field("lag", status.lag(member).orElseThrow())
                    .field("fileBytes", sample.fileBytes())
                    .field("inUseBytes", sample.inUseBytes())
                    .field("chargedBytes", sample.chargedBytes())
                    .field("quotaBytes", sample.quotaBytes() == 0 ? null : sample.quotaBytes());
            if (sample.autopilot() != null) sample.autopilot().write(json.name("autopilot"));
        }
        json.close('}');
    }

    /** In hexadecimal, as etcdctl takes it. As a number, it would be rounded by most readers of JSON. */
    private static @Nullable String id(long id) {
        return id == 0 ? null : Long.toHexString(id);
    }
}
