package io.binnacle.etcdbrctl.report;

import io.binnacle.base.text.ReportText;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The metric families. Each is served as {@code etcdbr_} and its name in lower case. */
public enum Metric {
    ADD_LEARNER_DURATION_SECONDS("histogram", "succeeded", "Time taken to add this member as a learner."),
    CLUSTER_SIZE("gauge", "", "Members of the cluster."),
    DEFRAGMENTATION_DURATION_SECONDS("histogram", "endpoint succeeded", "Time taken to defragment a member."),
    IS_LEARNER("gauge", "", "1 while this member is a learner."),
    IS_LEARNER_COUNT_TOTAL("counter", "succeeded", "Attempts to add this member as a learner."),
    MEMBER_PROMOTE_DURATION_SECONDS("histogram", "succeeded", "Time taken to promote this member."),
    MEMBER_REMOVE_DURATION_SECONDS("histogram", "succeeded", "Time taken to remove this member."),
    NETWORK_RECEIVED_BYTES("counter", "", "Bytes received in this network namespace."),
    NETWORK_TRANSMITTED_BYTES("counter", "", "Bytes sent in this network namespace."),
    RESTORATION_DURATION_SECONDS("histogram", "restore succeeded", "Time taken to replace this member's data."),
    SNAPSHOT_DURATION_SECONDS("histogram", "kind succeeded", "Time taken to store a snapshot."),
    SNAPSHOT_GC_TOTAL("counter", "kind succeeded", "Objects that garbage collection deleted."),
    SNAPSHOT_LATEST_REVISION("gauge", "kind", "Last revision of the newest snapshot."),
    SNAPSHOT_LATEST_TIMESTAMP("gauge", "kind", "Unix time of the newest snapshot."),
    SNAPSHOT_REQUIRED("gauge", "kind", "1 if the cluster has changed since the newest snapshot."),
    SNAPSHOTTER_FAILURE("counter", "error", "Failures, as in etcdbr_errors_total."),
    SNAPSTORE_LATEST_DELTAS_REVISIONS_TOTAL("gauge", "", "Revisions stored since the newest full snapshot."),
    SNAPSTORE_LATEST_DELTAS_TOTAL("gauge", "", "Deltas stored since the newest full snapshot."),
    VALIDATION_DURATION_SECONDS("histogram", "succeeded", "Time taken to validate the data directory."),

    // etcd-backup-restore lacks the rest.
    BACKUP_WRITER("gauge", "", "1 while it is this process's turn to take backups."),
    BACKUP_HEALTHY("gauge", "", "1 while the writer keeps up and the newest state in the store can be restored."),
    BACKUP_AGE_SECONDS("gauge", "", "Age of the newest moment that can be restored; 0 unless this is the writer."),
    BACKUP_LAG_REVISIONS("gauge", "", "Revisions that the cluster has and the store lacks."),
    BACKUP_REFUSED_CLUSTERS("gauge", "", "Other clusters that the store refuses, or that put a restore in doubt."),
    SNAPSHOT_RAW_BYTES_TOTAL("counter", "kind", "Bytes backed up, before compression."),
    SNAPSHOT_STORED_BYTES_TOTAL("counter", "kind", "Bytes written to the store."),
    SNAPSTORE_SIZE_BYTES("gauge", "", "Size of all snapshots and deltas in the store."),
    VERIFICATION_FAILED("gauge", "", "1 if the last trial restore failed."),
    VERIFICATION_LATEST_TIMESTAMP("gauge", "", "Unix time of the last trial restore that passed."),
    ERRORS_TOTAL("counter", "class", "Failures by class.");

    final String type;
    final String help;
    private final String labels;

    Metric(String type, String labels, String help) {
        this.type = type;
        this.labels = labels;
        this.help = help;
    }

    String served() {
        return "etcdbr_" + name().toLowerCase(Locale.ROOT);
    }

    List<String> labels() {
        return labels.isEmpty() ? List.of() : List.of(labels.split(" ", -1));
    }

    /** The label values that are served from the start, so that a first increase shows in a rate. */
    List<List<String>> initialSeries() {
        Stream<List<String>> series = Stream.of(List.of());
        for (String label : labels()) {
            series = series.flatMap(before -> valuesOf(label)
                    .map(value ->
                            Stream.concat(before.stream(), Stream.of(value)).toList()));
        }
        return series.toList();
    }

    private static Stream<String> valuesOf(String label) {
        return switch (label) {
            case "succeeded" -> Stream.of("false", "true");
            case "kind" -> Stream.of("Chunk", "Full", "Incr");
            case "restore" -> Stream.of("single_member", "single_node");
            case "class" -> Stream.of(Failure.values()).map(ReportText::of);
            default -> Stream.of("");
        };
    }
}
