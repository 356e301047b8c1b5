package io.binnacle.etcd.metrics;

import io.binnacle.base.metrics.Series;
import io.binnacle.member.autopilot.Action;
import io.binnacle.member.autopilot.Autopilot;
import io.binnacle.member.wiring.WiredMember;

/** Metrics for what the autopilot may do and has done. */
final class AutopilotSeries {

    private static final String ACTIONS = "binnacle_autopilot_actions_total";

    private AutopilotSeries() {}

    static void damage(Series series, WiredMember wired) {
        series.read(
                "binnacle_damaged",
                "gauge",
                "Whether the member refuses clients because its database is damaged. 1 if it does, 0 otherwise.",
                () -> wired.member().soundness().isDamaged() ? 1 : 0);
        series.read(
                "binnacle_hash_mismatch",
                "gauge",
                "Whether the member's last comparison found a member with other keys. 1 if it did, 0 otherwise.",
                () -> wired.repair().seesMismatch() ? 1 : 0);
    }

    static void add(Series series, Autopilot autopilot) {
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
    }
}
