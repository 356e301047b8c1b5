package io.binnacle.console.kubernetes;

import io.binnacle.kubernetes.Node;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A pod's state in the words of {@code kubectl get}. */
final class PodStatus {
    private PodStatus() {}

    static String ready(Node pod) {
        Set<String> lasting = lasting(pod);
        return PodStep.statuses(pod)
                        .filter(one -> lasting.contains(one.get("name").text())
                                && one.get("ready").text().equals("true"))
                        .count()
                + "/" + lasting.size();
    }

    /** Those of init containers count only until the pod is initialized. */
    static String restarts(Node pod) {
        Set<String> lasting = lasting(pod);
        boolean initialized = Columns.holds(pod, "Initialized");
        return Long.toString(PodStep.statuses(pod)
                .filter(one -> !initialized || lasting.contains(one.get("name").text()))
                .mapToLong(one -> one.get("restartCount").whole())
                .sum());
    }

    static String word(Node pod) {
        Node status = pod.get("status");
        String phase = status.get("phase").text();
        if (pod.get("metadata", "deletionTimestamp").exists() && !phase.matches("Succeeded|Failed"))
            return "Terminating";
        List<Node> inits = status.get("initContainerStatuses").elements();
        for (int done = 0; done < inits.size() && !Columns.holds(pod, "Initialized"); done++) {
            Node init = inits.get(done);
            String reason = reason(init);
            if (reason.equals("Completed")
                    || (init.get("started").text().equals("true")
                            && sidecars(pod).contains(init.get("name").text()))) continue;
            return "Init:" + (reason.matches("|PodInitializing") ? done + "/" + inits.size() : reason);
        }
        return status.get("containerStatuses").elements().stream()
                .map(PodStatus::reason)
                .filter(reason -> !reason.isEmpty() && !(reason.equals("Completed") && phase.equals("Running")))
                .findFirst()
                .orElse(status.get("reason").exists() ? status.get("reason").text() : phase);
    }

    /** Why the pod is not ready, in the scheduler's or the kubelet's words if it has any. Null if all is well. */
    static @Nullable String trouble(Node pod) {
        if (Columns.holds(pod, "Ready") || pod.get("status", "phase").text().equals("Succeeded")) return null;
        return Stream.concat(
                        Stream.of(pod.get("status"), Columns.condition(pod, "PodScheduled")),
                        PodStep.statuses(pod).map(one -> one.get("state", "waiting")))
                .map(one -> PodStep.cut(one.get("message").text()))
                .filter(message -> !message.isEmpty())
                .findFirst()
                .orElse("");
    }

    private static String reason(Node container) {
        return container.get("state", "waiting", "reason").text()
                + container.get("state", "terminated", "reason").text();
    }

    private static Set<String> lasting(Node pod) {
        Set<String> names = new HashSet<>(sidecars(pod));
        pod.get("spec", "containers")
                .elements()
                .forEach(one -> names.add(one.get("name").text()));
        return names;
    }

    private static List<String> sidecars(Node pod) {
        return pod.get("spec", "initContainers").elements().stream()
                .filter(one -> one.get("restartPolicy").text().equals("Always"))
                .map(one -> one.get("name").text())
                .toList();
    }
}
