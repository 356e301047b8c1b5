package io.binnacle.etcd.metrics;

import io.binnacle.api.status.Space.Prefix;
import io.binnacle.base.metrics.Series;
import io.binnacle.etcd.config.ServerConfig;
import io.binnacle.member.safety.autopilot.space.MemoryUse;
import io.binnacle.member.state.actions.Action;
import io.binnacle.member.state.actions.Autopilot;
import io.binnacle.member.state.commands.MemberCounts;
import io.binnacle.member.state.health.Health;
import io.binnacle.member.wiring.WiredMember;
import java.util.List;
import java.util.function.ToLongFunction;

/** Metrics for what the autopilot may do, has done and sees. */
public final class AutopilotSeries {

    private static final String WAITING = "binnacle_waiting";
    private static final String ACTIONS = "binnacle_autopilot_actions_total";

    private AutopilotSeries() {}

    static void state(Series series, Health health) {
        series.family(out -> waiting(out, health.waitsFor()));
        series.gauge(
                "binnacle_serving",
                "Whether the member takes clients. 1 if it does, 0 otherwise.",
                () -> health.state().mayServe() ? 1 : 0);
        series.gauge(
                "binnacle_disk_stalled",
                "Whether a write or sync has not ended for three election timeouts.",
                () -> health.isDiskStalled() ? 1 : 0);
        series.gauge(
                "binnacle_damaged",
                "Whether the member refuses clients because its database is damaged. 1 if it does, 0 otherwise.",
                () -> health.state().isDamaged() ? 1 : 0);
    }

    static void health(Series series, WiredMember wired) {
        state(series, wired.member().health());
        series.gauge(
                "binnacle_hash_compared_timestamp_seconds",
                "When a comparison of the members' keys last came to a result. 0 if none has since the start.",
                () -> wired.repair().comparedMillis() / 1e3);
        series.gauge(
                "binnacle_damaged_copy_bytes",
                "The size of the damaged database that a repair has kept. 0 if there is none.",
                wired.repair()::keptBytes);
        series.gauge(
                "binnacle_damaged_page",
                "Whether the member has met a damaged page in the database that it serves. 1 if it has, 0 otherwise.",
                () -> wired.member().database().backend().damage() == null ? 0 : 1);
        series.gauge(
                "binnacle_db_without_checksums_bytes",
                "The part of the database that has no checksums yet, since etcd or an earlier release wrote it.",
                () -> wired.member().database().backend().unsummedBytes());
        series.gauge(
                "binnacle_hash_mismatch",
                "Whether the member's last comparison found a member with other keys. 1 if it did, 0 otherwise.",
                () -> wired.repair().seesMismatch() ? 1 : 0);
        series.gauge(
                "binnacle_hash_outvoted",
                "Whether a majority has other data than this member. 1 if it has, 0 otherwise.",
                () -> wired.repair().isOutvoted() ? 1 : 0);
        series.gauge(
                "binnacle_memory_used_ratio",
                "The part of the memory for keys and leases that is taken. Puts are refused above 0.875.",
                () -> MemoryUse.of(wired.member().published()).ratio());
        series.gauge(
                "binnacle_memory_full",
                "Whether the member refuses puts and leases for lack of memory. 1 if it does, 0 otherwise.",
                () -> MemoryUse.of(wired.member().published()).isFull() ? 1 : 0);
    }

    static void joins(Series series, WiredMember wired, ServerConfig config) {
        boolean certified = config.peerTls().clientCertAuth()
                || !config.peerTls().authorities().isEmpty();
        series.gauge(
                "binnacle_joins_need_root",
                "1 if no pod can join by itself, because clients must authenticate and peers do not. 0 otherwise.",
                () -> config.cluster().pod() != null && !certified && wired.peersNeedCertificates() ? 1 : 0);
    }

    /** Writes what holds a member back, unless that is empty. */
    public static void waiting(StringBuilder out, String reason) {
        if (reason.isEmpty()) return;
        Series.head(out, WAITING, "gauge", "1 while the member is held back at its start, with the reason.");
        Series.line(out, WAITING, "reason=\"" + Series.escaped(reason) + "\"", 1);
    }

    static void add(Series series, Autopilot autopilot, MemberCounts counts) {
        series.constant(
                "binnacle_autopilot_mode",
                "How much the member may do by itself. 1 for the 'mode' label with the current mode.",
                "mode=\"" + autopilot.settings().mode().label() + "\"",
                1);
        series.family(out -> {
            Series.head(out, ACTIONS, "counter", "Actions that the member took by itself.");
            for (Action action : Action.values()) {
                Series.line(out, ACTIONS, "action=\"" + action.label() + "\"", (double) autopilot.count(action));
            }
        });
        series.counter(
                "binnacle_writes_held_total",
                "Writes that waited before they were proposed, so that others could pass.",
                counts.heldWrites::sum);
        series.counter(
                "binnacle_prefix_refusals_total",
                "Writes that were refused because of their prefix.",
                counts.prefixRefusals::sum);
    }

    static void prefixes(StringBuilder out, List<Prefix> all) {
        gauge(
                out,
                "binnacle_prefix_bytes",
                "What the current keys and values under a prefix take.",
                all,
                Prefix::bytes);
        gauge(
                out,
                "binnacle_prefix_limit_bytes",
                "What they may take.",
                all.stream().filter(prefix -> prefix.limitBytes() > 0).toList(),
                Prefix::limitBytes);
        gauge(
                out,
                "binnacle_prefix_refused",
                "1 while writes that would make a prefix grow are refused.",
                all.stream().filter(Prefix::refused).toList(),
                prefix -> 1);
    }

    private static void gauge(
            StringBuilder out, String name, String help, List<Prefix> prefixes, ToLongFunction<Prefix> value) {
        if (!prefixes.isEmpty()) Series.head(out, name, "gauge", help);
        for (Prefix each : prefixes) {
            Series.line(out, name, "prefix=\"" + Series.escaped(each.name()) + "\"", (double) value.applyAsLong(each));
        }
    }
}
