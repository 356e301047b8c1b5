package io.binnacle.console.export;

import io.binnacle.kubernetes.KubernetesKey;
import io.binnacle.kubernetes.Metadata;
import io.binnacle.kubernetes.Node;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** A stored object without what the cluster has added, so that kubectl creates it anew. */
final class Manifest {
    private static final Set<String> METADATA = Set.of("name", "namespace", "labels", "annotations");
    private static final Pattern ASSIGNED = Pattern.compile(String.join(
            "|",
            "kubectl.kubernetes.io/last-applied-configuration",
            "deployment.kubernetes.io/revision",
            "deprecated.daemonset.template.generation",
            "pv.kubernetes.io/.*",
            "volume.kubernetes.io/selected-node",
            "kubernetes.io/service-account.uid"));
    private static final Pattern JOB_ID = Pattern.compile("(batch.kubernetes.io/)?controller-uid");

    private Manifest() {}

    /** Whether Kubernetes makes the object by itself. It makes the Endpoints of the Services that select pods. */
    static boolean isGenerated(KubernetesKey key, Node object, Set<String> selecting) {
        String controller = controller(object);
        boolean owned = !controller.isEmpty();
        return switch (key.kind()) {
            // A controller would make another password, or an empty volume.
            case "namespaces", "secrets" -> false;
            // A pod refuses an ephemeral volume whose claim it does not own.
            case "persistentvolumeclaims" -> controller.equals("Pod");
            case "configmaps" -> owned || key.name().equals("kube-root-ca.crt");
            case "services/endpoints" -> owned || selecting.contains(key.name());
            case "serviceaccounts" -> owned || (key.name().equals("default") && isBare(of(key, object)));
            default -> owned;
        };
    }

    /** The kind of the object's controller; empty without one. */
    static String controller(Node object) {
        return Metadata.of(object).owners().stream()
                .filter(Metadata.Owner::controller)
                .map(Metadata.Owner::kind)
                .findAny()
                .orElse("");
    }

    private static boolean isBare(Node manifest) {
        return Set.of("apiVersion", "kind", "metadata").equals(manifest.fields().keySet())
                && Set.of("name", "namespace")
                        .equals(manifest.get("metadata").fields().keySet());
    }

    /** Whether it is a Job or pod that has ended, and would run again. */
    static boolean isFinished(KubernetesKey key, Node object) {
        if (key.kind().equals("pods"))
            return object.get("status", "phase").text().matches("Succeeded|Failed");
        return key.kind().equals("jobs")
                && object.get("status", "conditions").elements().stream()
                        .anyMatch(one -> one.get("type").text().matches("Complete|Failed")
                                && one.get("status").text().equals("True"));
    }

    static Node of(KubernetesKey key, Node stored) {
        Node object = drop(stored, "status"::equals);
        object = drop(object, name -> !METADATA.contains(name), "metadata");
        object = drop(object, ASSIGNED.asMatchPredicate(), "metadata", "annotations");
        Node spec = object.get("spec");
        return switch (key.kind()) {
            case "namespaces" -> drop(object, "spec"::equals);
            case "services/specs" ->
                spec.get("clusterIP").text().equals("None")
                        ? object
                        : drop(object, name -> name.startsWith("clusterIP"), "spec");
            case "pods" -> drop(object, Set.of("nodeName", "ephemeralContainers")::contains, "spec");
            case "statefulsets" -> drop(object, "status"::equals, "spec", "volumeClaimTemplates");
            case "secrets" ->
                object.get("type").text().equals("kubernetes.io/service-account-token")
                        ? drop(object, "data"::equals)
                        : object;
            case "jobs" -> spec.get("manualSelector").text().equals("true") ? object : withoutSelector(object);
            default -> object;
        };
    }

    private static Node withoutSelector(Node job) {
        Node unlabelled = drop(job, JOB_ID.asMatchPredicate(), "metadata", "labels");
        return drop(
                drop(unlabelled, "selector"::equals, "spec"),
                JOB_ID.asMatchPredicate(),
                "spec",
                "template",
                "metadata",
                "labels");
    }

    /** Removes fields at the end of a path, and a mapping on the path that is then empty. */
    private static Node drop(Node node, Predicate<String> names, String... path) {
        if (node instanceof Node.Sequence(List<Node> all))
            return new Node.Sequence(
                    all.stream().map(one -> drop(one, names, path)).toList());
        if (!(node instanceof Node.Mapping)) return node;
        Map<String, Node> fields = new LinkedHashMap<>(node.fields());
        if (path.length == 0) {
            fields.keySet().removeIf(names);
        } else {
            fields.computeIfPresent(
                    path[0], (_, field) -> drop(field, names, Arrays.copyOfRange(path, 1, path.length)));
            fields.remove(path[0], new Node.Mapping(Map.of()));
        }
        return new Node.Mapping(fields);
    }
}
