package io.binnacle.etcd.http;

import io.binnacle.api.etcdserverpb.AlarmMember;
import io.binnacle.api.etcdserverpb.AlarmType;
import io.binnacle.api.status.AutopilotStatus;
import io.binnacle.api.status.Space;
import io.binnacle.etcd.metrics.Metrics;
import io.binnacle.member.replication.applyloop.Published;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.safety.autopilot.space.MemoryUse;
import io.binnacle.member.state.actions.Mode;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.rpc.HttpExchange;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * {@code /health}, {@code /livez} and {@code /readyz}.
 *
 * @param shown the autopilot's status as the sender of a request may see it
 */
record HealthHttp(LocalMember member, Metrics metrics, Function<HttpExchange, AutopilotStatus> shown) {

    static final List<String> PROBES = List.of(
            "/livez",
            "/livez/serializable_read",
            "/readyz",
            "/readyz/data_corruption",
            "/readyz/serializable_read",
            "/readyz/linearizable_read",
            "/readyz/non_learner");
    private static final Logger LOG = LoggerFactory.getLogger(HealthHttp.class);
    private static final String OK = "";
    private static final String DISK_STALLED = "the disk has stalled";

    void health(HttpExchange exchange) {
        Map<String, List<String>> query = query(exchange);
        boolean serializable = query.getOrDefault("serializable", List.of()).contains("true");
        List<String> excluded = query.getOrDefault("exclude", List.of());
        String reason = alarmReason(excluded);
        if (reason.isEmpty()) reason = memoryReason(excluded);
        if (reason.isEmpty() && !serializable && member.health().state().isDamaged()) reason = "DATABASE DAMAGED";
        String wait = member.health().waitsFor();
        if (reason.isEmpty() && !serializable && !wait.isEmpty()) reason = "WAITING:" + wait;
        if (reason.isEmpty() && diskFails(serializable)) reason = "DISK STALLED";
        if (reason.isEmpty() && !serializable && member.raft().leadership().leader() == 0) {
            reason = "RAFT NO LEADER";
        }
        if (!reason.isEmpty() || serializable) {
            answerHealth(exchange, reason.isEmpty() ? readLocally("RANGE ERROR:") : reason);
            return;
        }
        // Unlike the probes, etcd's /health has a deadline of its own, which passes before the read times out.
        readLinearizably(
                "RANGE ERROR:",
                Refusal.DEADLINE_EXCEEDED,
                result -> exchange.loop().execute(() -> answerHealth(exchange, result)));
    }

    private String alarmReason(List<String> excluded) {
        for (AlarmMember alarm : member.published().alarms().raised()) {
            boolean known = alarm.getAlarm() != AlarmType.UNRECOGNIZED;
            String name = known ? alarm.getAlarm().name() : "UNKNOWN";
            if (excluded.contains(name)) continue;
            LOG.atWarn()
                    .addKeyValue("alarm", "memberID:" + Long.toUnsignedString(alarm.getMemberID()) + " alarm:" + name)
                    .log("serving /health false due to an alarm");
            return "ALARM " + name;
        }
        return OK;
    }

    /** A probe that excludes NOSPACE spares a member that must serve to be cured, and so must spare this one. */
    private String memoryReason(List<String> excluded) {
        boolean fails = !excluded.contains(AlarmType.NOSPACE.name())
                && MemoryUse.of(member.published()).isFull();
        return fails ? "MEMORY FULL" : OK;
    }

    private void answerHealth(HttpExchange exchange, String reason) {
        metrics.health(reason.isEmpty());
        PlainAnswers.health(exchange, reason.isEmpty(), reason.isEmpty() ? refusals(exchange) : reason);
    }

    /** A full prefix leaves the member healthy, or load balancers would take all other keys out of service too. */
    private String refusals(HttpExchange exchange) {
        return shown.apply(exchange).space().prefixes().stream()
                .filter(Space.Prefix::refused)
                .map(prefix -> "PREFIX FULL:" + prefix.name())
                .collect(Collectors.joining(", "));
    }

    /** Serves one of the {@link #PROBES}. */
    void probe(HttpExchange exchange, String path) {
        Map<String, List<String>> query = query(exchange);
        List<String> checks = path.startsWith("/livez")
                ? List.of("serializable_read")
                : List.of("data_corruption", "serializable_read", "linearizable_read", "non_learner");
        String only = path.indexOf('/', 1) < 0 ? null : path.substring(path.indexOf('/', 1) + 1);
        Map<String, String> results = new LinkedHashMap<>();
        TreeSet<String> wanted = new TreeSet<>(only == null ? checks : List.of(only));
        if (only == null) exclude(wanted, query.getOrDefault("exclude", List.of()));
        boolean stalled = diskFails(path.startsWith("/livez"));

        for (String check : wanted) results.put(check, stalled && check.endsWith("_read") ? DISK_STALLED : run(check));
        boolean verbose = query.containsKey("verbose");
        if (!OK.equals(results.get("linearizable_read"))) {
            answerProbe(exchange, results, verbose);
            return;
        }
        readLinearizably(
                "",
                Refusal.TIMEOUT,
                result -> exchange.loop().execute(() -> {
                    results.replaceAll(
                            (check, early) -> run(check)); // the read may have waited while the member caught up
                    results.put("linearizable_read", result);
                    answerProbe(exchange, results, verbose);
                }));
    }

    /** A probe of liveness fails later than one of readiness: a restart seldom cures a disk. */
    private boolean diskFails(boolean liveness) {
        if (member.autopilot().settings().mode() == Mode.OFF) return false;
        return liveness ? member.health().isDiskDead() : member.health().isDiskStalled();
    }

    private static void exclude(Set<String> wanted, List<String> excluded) {
        List<String> missing = excluded.stream()
                .filter(name -> !name.isEmpty() && !wanted.contains(name))
                .distinct()
                .sorted()
                .toList();
        wanted.removeAll(excluded);
        if (!missing.isEmpty()) {
            LOG.atWarn().addKeyValue("missing-health-checks", missing).log("some health checks cannot be excluded");
        }
    }

    private String run(String check) {
        return switch (check) {
            case "data_corruption" -> corruption();
            case "linearizable_read" -> member.health().waitsFor(); // if that is empty, the read decides
            case "serializable_read" -> readLocally("");
            case "non_learner" -> isLearner() ? "not supported for learner" : OK;
            default -> throw new IllegalArgumentException(check);
        };
    }

    private String corruption() {
        if (member.published().alarms().corrupt()) return "alarm activated: CORRUPT";
        return member.health().state().isDamaged() ? "the database is damaged" : OK;
    }

    private boolean isLearner() {
        Member self = member.membership().member(member.id());
        return self == null || self.learner(); // one that has not applied its own addition does not vote either
    }

    /** A local read, which fails only if the store does. */
    private String readLocally(String prefix) {
        Published now = member.database().hold();
        try {
            return now.kv().revision() > 0 ? OK : prefix + "the store has no revision";
        } finally {
            now.kv().release();
        }
    }

    private void readLinearizably(String prefix, Refusal onTimeout, Consumer<String> then) {
        member.raft()
                .readBarrier(
                        () -> then.accept(readLocally(prefix)),
                        why -> then.accept(prefix + (why == Refusal.TIMEOUT ? onTimeout : why).text()));
    }

    private void answerProbe(HttpExchange exchange, Map<String, String> results, boolean verbose) {
        StringBuilder lines = new StringBuilder();
        boolean good = true;
        for (Map.Entry<String, String> result : results.entrySet()) {
            boolean passed = result.getValue().isEmpty();
            good &= passed;
            metrics.checked(exchange.path().startsWith("/livez") ? "livez" : "readyz", result.getKey(), passed);
            lines.append(passed ? "[+]" : "[-]")
                    .append(result.getKey())
                    .append(passed ? " ok" : " failed: ")
                    .append(result.getValue())
                    .append('\n');
        }
        if (good) {
            PlainAnswers.text(exchange, 200, (verbose ? lines.toString() : "") + "ok\n");
            return;
        }
        LOG.atError()
                .addKeyValue("path", exchange.path())
                .addKeyValue("reason", lines.toString().strip())
                .addKeyValue("status-code", 503)
                .log("Health check error");
        PlainAnswers.text(exchange, 503, lines.append('\n').toString());
    }

    private static Map<String, List<String>> query(HttpExchange exchange) {
        Map<String, List<String>> values = new LinkedHashMap<>();
        @Nullable String query = exchange.query();
        if (query == null || query.isEmpty()) return values;
        for (String part : query.split("&", -1)) {
            int equals = part.indexOf('=');
            String name = equals < 0 ? part : part.substring(0, equals);
            String value = equals < 0 ? "" : part.substring(equals + 1);
            try {
                values.computeIfAbsent(URLDecoder.decode(name, StandardCharsets.UTF_8), same -> new ArrayList<>())
                        .add(URLDecoder.decode(value, StandardCharsets.UTF_8));
            } catch (IllegalArgumentException malformed) {
                values.putIfAbsent("malformed", new ArrayList<>()); // an undecodable query selects nothing
            }
        }
        return values;
    }
}
