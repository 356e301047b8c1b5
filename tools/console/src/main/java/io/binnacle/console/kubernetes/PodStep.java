package io.binnacle.console.kubernetes;

import io.binnacle.console.contract.ObjectContract.StepType;
import io.binnacle.kubernetes.Metadata;
import io.binnacle.kubernetes.Node;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One thing that happened to a pod.
 *
 * @param stated when, according to the object; null if it does not say
 */
record PodStep(
        StepType type,
        String title,
        String detail,
        boolean warning,
        @Nullable Instant stated) {
    private static final int TEXT_CHARS_MAX = 1000;
    private static final List<String> ON_THE_WAY = List.of("ContainerCreating", "PodInitializing");

    PodStep {
        title = cut(title);
        detail = cut(detail);
    }

    static PodStep deleted() {
        return new PodStep(StepType.DELETED, "Deleted", "", false, null);
    }

    static PodStep of(Node event) {
        long count = Math.max(
                event.get("count").whole(), event.get("series", "count").whole());
        Instant last = event.get("lastTimestamp").time();
        return new PodStep(
                StepType.EVENT,
                event.get("reason").text() + (count > 1 ? " (" + count + " times)" : ""),
                event.get("message").text(),
                event.get("type").text().equals("Warning"),
                last == null ? event.get("eventTime").time() : last);
    }

    /** What one write did to a pod. Before its first known value, a pod is {@link Node.Null}. */
    static List<PodStep> between(Node before, Node after) {
        List<PodStep> steps = new ArrayList<>();
        Metadata metadata = Metadata.of(after);
        if (!before.exists()) {
            String owners = metadata.owners().stream()
                    .map(owner -> "for " + owner.kind() + " " + owner.name())
                    .collect(Collectors.joining(", "));
            steps.add(new PodStep(StepType.CREATED, "Created", owners, false, metadata.created()));
        }
        scheduling(before, after, steps);
        Map<String, Node> earlier = containers(before);
        for (Node container : statuses(after).toList()) {
            container(earlier.getOrDefault(container.get("name").text(), new Node.Null()), container, steps);
        }
        Node reason = after.get("status", "reason");
        if (reason.exists() && !reason.equals(before.get("status", "reason"))) {
            steps.add(new PodStep(
                    StepType.FAILED,
                    reason.text(),
                    after.get("status", "message").text(),
                    true,
                    null));
        }
        deletion(before, after, steps);
        return steps;
    }

    private static void scheduling(Node before, Node after, List<PodStep> steps) {
        Node condition = scheduled(after);
        Instant time = condition.get("lastTransitionTime").time();
        Node node = after.get("spec", "nodeName");
        if (node.exists() && !before.get("spec", "nodeName").exists()) {
            steps.add(new PodStep(StepType.SCHEDULED, "Scheduled", "on " + node.text(), false, time));
        } else if (condition.get("status").text().equals("False") && !condition.equals(scheduled(before))) {
            String title = condition.get("reason").text();
            steps.add(new PodStep(
                    StepType.WAITING, title, condition.get("message").text(), true, time));
        }
    }

    private static Node scheduled(Node pod) {
        return Columns.condition(pod, "PodScheduled");
    }

    static Stream<Node> statuses(Node pod) {
        return Stream.of("initContainerStatuses", "containerStatuses", "ephemeralContainerStatuses")
                .flatMap(list -> pod.get("status", list).elements().stream());
    }

    private static Map<String, Node> containers(Node pod) {
        Map<String, Node> byName = new HashMap<>();
        statuses(pod).forEach(status -> byName.put(status.get("name").text(), status));
        return byName;
    }

    private static void container(Node before, Node after, List<PodStep> steps) {
        String name = "container " + after.get("name").text();
        Node state = after.get("state");
        long restarts = after.get("restartCount").whole();
        if (state.equals(before.get("state"))
                && restarts == before.get("restartCount").whole()) {
            if (!state.get("running").exists() || after.get("ready").equals(before.get("ready"))) return;
            boolean ready = after.get("ready").text().equals("true");
            steps.add(new PodStep(
                    ready ? StepType.RUNNING : StepType.WAITING, ready ? "Ready" : "Not ready", name, !ready, null));
        } else if (state.get("running").exists()) {
            // The kubelet often reports a restart without ever having reported the end.
            String last = after.get("lastState", "terminated", "reason").text();
            String restart = restarts == 0 ? "" : ", restart " + restarts + (last.isEmpty() ? "" : " after " + last);
            steps.add(new PodStep(
                    StepType.RUNNING,
                    "Running",
                    name + restart,
                    false,
                    state.get("running", "startedAt").time()));
        } else if (state.get("terminated") instanceof Node.Mapping end) {
            long exitCode = end.get("exitCode").whole();
            steps.add(new PodStep(
                    exitCode == 0 ? StepType.ENDED : StepType.FAILED,
                    reason(end, "Ended"),
                    name + " exited with " + exitCode,
                    exitCode != 0,
                    end.get("finishedAt").time()));
        } else if (state.get("waiting") instanceof Node.Mapping wait) {
            String reason = reason(wait, "Waiting");
            String message =
                    wait.get("message").exists() ? ": " + wait.get("message").text() : "";
            steps.add(new PodStep(StepType.WAITING, reason, name + message, !ON_THE_WAY.contains(reason), null));
        }
    }

    private static String reason(Node state, String otherwise) {
        return state.get("reason").exists() ? state.get("reason").text() : otherwise;
    }

    private static void deletion(Node before, Node after, List<PodStep> steps) {
        Node grace = after.get("metadata", "deletionGracePeriodSeconds");
        if (!after.get("metadata", "deletionTimestamp").exists()) return;
        String detail = "with a grace period of " + grace.whole() + " s";
        if (!before.get("metadata", "deletionTimestamp").exists()) {
            Instant asked = Metadata.of(after).deletionRequested();
            steps.add(new PodStep(StepType.TERMINATING, "Marked for deletion", detail, false, asked));
        } else if (!grace.equals(before.get("metadata", "deletionGracePeriodSeconds"))) {
            steps.add(new PodStep(StepType.TERMINATING, "Marked again", detail, false, null));
        }
    }

    static String cut(String text) {
        return text.length() > TEXT_CHARS_MAX ? text.substring(0, TEXT_CHARS_MAX) + "…" : text;
    }
}
