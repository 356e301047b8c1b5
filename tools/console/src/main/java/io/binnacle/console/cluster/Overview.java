package io.binnacle.console.cluster;

import io.binnacle.api.status.AutopilotStatus;
import io.binnacle.api.status.Space;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.base.json.JsonObject;
import io.binnacle.base.json.JsonWriter;
import io.binnacle.base.text.Words;
import io.binnacle.client.diagnosis.Backup;
import io.binnacle.client.diagnosis.Checkup;
import io.binnacle.client.diagnosis.ClusterStatus;
import io.binnacle.client.diagnosis.Finding;
import io.binnacle.client.diagnosis.MemberStatus;
import io.binnacle.client.diagnosis.Sample;
import io.binnacle.client.diagnosis.Trend;
import io.binnacle.client.diagnosis.Verdict;
import io.binnacle.client.status.StatusJson;
import io.binnacle.console.source.Backups;
import io.binnacle.console.source.Source;
import io.binnacle.console.web.Query;
import io.binnacle.console.web.Route;
import io.binnacle.restore.DatabaseFacts;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Is the cluster well: {@code binnacle doctor}'s checkup, and one sentence on it. */
public record Overview(Source source, Observer observer) implements Route.Answer {
    private static final int ACTIONS_MAX = 50;

    private record Action(String member, AutopilotStatus.Taken taken) {}

    @Override
    public String answer(Query query) throws IOException {
        JsonWriter json = new JsonWriter(new StringBuilder()).open('{');
        Backups backups = source.backups();
        Backups.Holdings holdings = backups == null ? null : backups.holdings();
        DatabaseFacts file = source.facts();
        if (file == null) {
            Observer.Looks looks = observer.looks();
            Backup backup = backups == null || holdings == null ? null : backup(backups, holdings);
            cluster(json, new Checkup(looks.latest(), looks.earlier(), prefixes(looks.latest()), backup));
        } else {
            snapshot(json, file);
        }
        json.name("backup");
        if (backups == null) return json.value(null).close('}').toString();
        Timeline timeline = holdings == null ? null : holdings.timeline();
        return json.open('{')
                .field("revision", timeline == null ? null : timeline.last())
                .field("time", timeline == null ? null : timeline.lastSign())
                .field("error", holdings == null || holdings.fault().isEmpty() ? null : holdings.fault())
                .close('}')
                .close('}')
                .toString();
    }

    private static Backup backup(Backups backups, Backups.Holdings holdings) {
        Timeline timeline = holdings.timeline();
        Duration age = timeline == null ? null : Duration.between(timeline.lastSign(), Instant.now());
        return new Backup(backups.location(), age, holdings.fault());
    }

    private static List<Space.Prefix> prefixes(ClusterStatus status) {
        return samples(status)
                .map(sample -> sample.space().prefixes())
                .max(Comparator.comparingInt(List::size))
                .orElse(List.of());
    }

    private static Stream<Sample> samples(ClusterStatus status) {
        return status.members().stream().flatMap(member -> Stream.ofNullable(member.sample()));
    }

    private static void snapshot(JsonWriter json, DatabaseFacts file) {
        json.field("verdict", Words.of(Verdict.HEALTHY))
                .field(
                        "sentence",
                        "This is a file that ends at revision " + file.revision() + ". No member is running.")
                .field("status", null)
                .field(
                        "snapshot",
                        new JsonObject()
                                .put("fileBytes", file.sizeBytes())
                                .put("revision", file.revision())
                                .put("compactRevision", Math.max(0, file.compactRevision())))
                .field("findings", List.of())
                .field("space", null)
                .field("syncMillis", new JsonObject())
                .field("actions", List.of());
    }

    private static void cluster(JsonWriter json, Checkup checkup) {
        ClusterStatus status = checkup.status();
        json.field("verdict", Words.of(checkup.verdict())).field("sentence", sentence(checkup));
        json.name("status").next().append(StatusJson.of(status, status.findings()));
        json.field("snapshot", null).name("findings").open('[');
        for (Finding finding : checkup.findings()) {
            json.open('{')
                    .field("verdict", Words.of(finding.verdict()))
                    .field("text", finding.text())
                    .field("cure", finding.cure())
                    .close('}');
        }
        space(json.close(']').name("space"), checkup);
        json.name("syncMillis").open('{');
        for (MemberStatus member : status.members()) {
            checkup.syncSeconds(member).ifPresent(seconds -> json.field(Long.toHexString(member.id()), 1e3 * seconds));
        }
        json.close('}').name("actions").open('[');
        for (Action action : actions(status)) {
            json.open('{')
                    .field("time", action.taken.time())
                    .field("member", action.member)
                    .field("action", action.taken.action())
                    .field("reason", action.taken.reason())
                    .close('}');
        }
        json.close(']');
    }

    private static String sentence(Checkup checkup) {
        ClusterStatus status = checkup.status();
        int spare = status.tolerance().orElse(0);
        String tolerance =
                spare == 0 ? "no member may fail" : spare == 1 ? "one member may fail" : spare + " members may fail";
        return switch (checkup.verdict()) {
            case HEALTHY ->
                status.voters() == 1 ? "The member is healthy." : "The cluster is healthy, and " + tolerance + ".";
            case DEGRADED -> "The cluster serves, but needs attention: " + worst(checkup);
            case UNKNOWN -> "The console cannot tell whether the cluster serves: " + worst(checkup);
            case CRITICAL -> "The cluster is in trouble: " + worst(checkup);
        };
    }

    /** The first sentence of the worst finding. */
    private static String worst(Checkup checkup) {
        return checkup.findings().getFirst().text().split("\\. ", 2)[0] + ".";
    }

    private static void space(JsonWriter json, Checkup checkup) {
        Sample fullest = checkup.fullest().map(MemberStatus::sample).orElse(null);
        if (fullest == null) {
            json.value(null);
            return;
        }
        Optional<Trend> trend = checkup.trend();
        json.open('{')
                .field("usedBytes", fullest.chargedBytes())
                .field("quotaBytes", fullest.quotaBytes() == 0 ? null : fullest.quotaBytes())
                .field("bytesPerHour", trend.map(Trend::bytesPerHour).orElse(null))
                .field(
                        "fullAt",
                        trend.map(Trend::untilFull)
                                .map(checkup.status().time()::plus)
                                .orElse(null))
                .close('}');
    }

    private static List<Action> actions(ClusterStatus status) {
        List<Action> actions = new ArrayList<>();
        for (MemberStatus member : status.members()) {
            Sample sample = member.sample();
            AutopilotStatus autopilot = sample == null ? null : sample.autopilot();
            if (autopilot != null) autopilot.actions().forEach(taken -> actions.add(new Action(member.label(), taken)));
        }
        actions.sort(Comparator.comparing(action -> action.taken.time()));
        return actions.reversed().subList(0, Math.min(actions.size(), ACTIONS_MAX));
    }
}
