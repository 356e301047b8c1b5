package io.binnacle.etcd.metrics;

import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.base.Histogram;
import io.binnacle.base.metrics.Series;
import io.binnacle.member.serving.service.ClientRequests;
import io.binnacle.member.state.commands.KindDurations;
import io.binnacle.member.state.commands.MemberCounts;
import java.util.Map;
import java.util.TreeMap;

/** Metrics for request processing within a member. */
final class RequestSeries {

    private RequestSeries() {}

    static void add(Series series, MemberCounts counts) {
        series.histograms(
                "etcd_server_request_duration_seconds",
                "Response latency distribution in seconds for each type.",
                () -> requests(counts));
        series.histograms(
                "etcd_server_apply_duration_seconds",
                "The latency distributions of v2 apply called by backend.",
                () -> applied(counts));
        series.histograms(
                "etcd_server_range_duration_seconds", "The latency distributions of txn.Range", () -> ranges(counts));
        series.counter(
                "etcd_server_slow_apply_total",
                "The total number of slow apply requests (likely overloaded from slow disk).",
                counts.slowApplies::sum);
        series.counter(
                "etcd_server_slow_read_indexes_total",
                "The total number of pending read indexes not in sync with leader's or timed out read index requests.",
                counts.slowReadIndexes::sum);
        series.counter(
                "etcd_server_read_indexes_failed_total",
                "The total number of failed read indexes seen.",
                counts.failedReadIndexes::sum);
        series.counter(
                "etcd_server_proposals_failed_total",
                "The total number of failed proposals seen.",
                counts.failedProposals::sum);
        series.counter(
                "etcd_server_heartbeat_send_failures_total",
                "The total number of leader heartbeat send failures (likely overloaded from slow disk).",
                counts.lateHeartbeats::sum);
        series.labelled(
                "etcd_network_server_stream_failures_total",
                "counter",
                "The total number of stream failures from the local server.",
                () -> streamFailures(counts));
    }

    private static String labels(boolean success, String type) {
        return "success=\"" + success + "\",type=\"" + type + "\"";
    }

    private static Map<String, Histogram> requests(MemberCounts counts) {
        Map<String, Histogram> sorted = new TreeMap<>();
        counts.proposed.forEach(
                (kind, succeeded, durations) -> sorted.put(labels(succeeded, KindDurations.nameOf(kind)), durations));
        for (int success = 0; success <= 1; success++) {
            addUnlessEmpty(sorted, labels(success == 1, "Range"), counts.ranges[success]);
            addUnlessEmpty(sorted, labels(success == 1, "ReadonlyTxn"), counts.readTxns[success]);
        }
        return sorted;
    }

    private static Map<String, Histogram> applied(MemberCounts counts) {
        Map<String, Histogram> sorted = new TreeMap<>();
        counts.applied.forEach((kind, succeeded, durations) ->
                sorted.put("op=\"" + opOf(kind) + "\",success=\"" + succeeded + "\",version=\"v3\"", durations));
        return sorted;
    }

    private static String opOf(Kind kind) {
        return kind == Kind.AUTH_STATUS || kind == Kind.NONE || kind == Kind.LEGACY
                ? "unknown"
                : KindDurations.nameOf(kind);
    }

    private static Map<String, Histogram> ranges(MemberCounts counts) {
        Map<String, Histogram> sorted = new TreeMap<>();
        addUnlessEmpty(sorted, "success=\"false\"", counts.storeRanges[0]);
        addUnlessEmpty(sorted, "success=\"true\"", counts.storeRanges[1]);
        return sorted;
    }

    private static void addUnlessEmpty(Map<String, Histogram> to, String labels, Histogram histogram) {
        for (int at = 0; at <= histogram.bounds(); at++) {
            if (histogram.count(at) == 0) continue;
            to.put(labels, histogram);
            return;
        }
    }

    private static Map<String, Long> streamFailures(MemberCounts counts) {
        Map<String, Long> sorted = new TreeMap<>();
        sorted.put("API=\"lease-keepalive\",Type=\"receive\"", counts.keepAliveReceiveFailures.sum());
        sorted.put("API=\"watch\",Type=\"receive\"", counts.watchReceiveFailures.sum());
        sorted.values().removeIf(count -> count == 0);
        return sorted;
    }

    static void clients(Series series, ClientRequests clients) {
        String help = "The total number of client requests per client version.";
        series.labelled("etcd_server_client_requests_total", "counter", help, () -> {
            Map<String, Long> sorted = new TreeMap<>();
            clients.forEach((version, stream, count) -> sorted.put(
                    "client_api_version=\"" + Series.escaped(version) + "\",type=\"" + (stream ? "stream" : "unary")
                            + "\"",
                    count));
            return sorted;
        });
    }
}
