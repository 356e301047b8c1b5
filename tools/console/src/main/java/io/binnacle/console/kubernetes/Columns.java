package io.binnacle.console.kubernetes;

import io.binnacle.kubernetes.Node;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The columns that {@code kubectl get} has for the common kinds, between the name and the age. */
final class Columns {
    private static final String ROLE = "node-role.kubernetes.io/";
    private static final Column READY = new Column(
            "Ready",
            one -> one.get("status", "readyReplicas").whole() + "/"
                    + one.get("spec", "replicas").whole());
    private static final Column DATA = new Column(
            "Data",
            one -> Integer.toString(one.get("data").fields().size()
                    + one.get("binaryData").fields().size()));
    private static final Column PHASE = text("Status", "status.phase");
    private static final Column CLASS = text("Storage class", "spec.storageClassName");
    private static final Column MODES = text("Access modes", "spec.accessModes");
    private static final List<Column> EVENTS = List.of(
            text("Type", "type"),
            text("Reason", "reason"),
            text("Message", "message"),
            new Column("Object", Columns::involved),
            new Column("Last seen", Columns::lastSeen, cell -> Ranks.ofAge(new Node.Text(cell).time())));

    /** The rank is one of {@link Ranks}. */
    record Column(String title, Function<Node, String> cell, UnaryOperator<String> rank) {
        Column(String title, Function<Node, String> cell) {
            this(title, cell, Ranks::ofText);
        }
    }

    private Columns() {}

    static List<Column> of(String kind) {
        return switch (kind) {
            case "namespaces" -> List.of(PHASE);
            case "minions" ->
                List.of(
                        new Column("Status", Columns::nodeStatus),
                        new Column("Roles", Columns::roles),
                        text("Version", "status.nodeInfo.kubeletVersion"));
            case "configmaps" -> List.of(DATA);
            case "secrets" -> List.of(text("Type", "type"), DATA);
            case "services/specs" ->
                List.of(
                        text("Type", "spec.type"),
                        text("Cluster IP", "spec.clusterIP"),
                        text(
                                "External IP",
                                "status.loadBalancer.ingress.ip",
                                "status.loadBalancer.ingress.hostname",
                                "spec.externalIPs",
                                "spec.externalName"),
                        new Column("Ports", Columns::ports));
            case "services/endpoints" -> List.of(text("Endpoints", "subsets.addresses.ip"));
            case "endpointslices" ->
                List.of(
                        text("Address type", "addressType"),
                        text("Ports", "ports.port"),
                        text("Endpoints", "endpoints.addresses"));
            case "ingress" ->
                List.of(
                        text("Class", "spec.ingressClassName"),
                        text("Hosts", "spec.rules.host"),
                        text("Address", "status.loadBalancer.ingress.ip", "status.loadBalancer.ingress.hostname"));
            case "persistentvolumeclaims" ->
                List.of(PHASE, text("Volume", "spec.volumeName"), capacity("status"), MODES, CLASS);
            case "persistentvolumes" ->
                List.of(
                        capacity("spec"),
                        MODES,
                        text("Reclaim policy", "spec.persistentVolumeReclaimPolicy"),
                        PHASE,
                        text("Claim", "spec.claimRef.name"),
                        CLASS);
            case "events" -> EVENTS;
            case "leases" -> List.of(text("Holder", "spec.holderIdentity"));
            case "rolebindings", "clusterrolebindings" -> List.of(text("Role", "roleRef.name"));
            default -> ofWorkload(kind);
        };
    }

    private static List<Column> ofWorkload(String kind) {
        return switch (kind) {
            case "pods" ->
                List.of(
                        new Column("Ready", PodStatus::ready),
                        new Column("Status", PodStatus::word),
                        new Column("Restarts", PodStatus::restarts),
                        text("Node", "spec.nodeName"));
            case "deployments" ->
                List.of(READY, count("Up-to-date", "updatedReplicas"), count("Available", "availableReplicas"));
            case "statefulsets" -> List.of(READY);
            case "replicasets", "controllers" ->
                List.of(
                        text("Desired", "spec.replicas"),
                        count("Current", "replicas"),
                        count("Ready", "readyReplicas"));
            case "daemonsets" ->
                List.of(
                        count("Desired", "desiredNumberScheduled"),
                        count("Current", "currentNumberScheduled"),
                        count("Ready", "numberReady"),
                        count("Up-to-date", "updatedNumberScheduled"),
                        count("Available", "numberAvailable"));
            case "jobs" ->
                List.of(new Column("Status", Columns::jobStatus), new Column("Completions", Columns::completions));
            case "cronjobs" ->
                List.of(
                        text("Schedule", "spec.schedule"),
                        text("Suspend", "spec.suspend"),
                        text("Last schedule", "status.lastScheduleTime"));
            default -> List.of();
        };
    }

    /** All values on some dotted paths, which may lead through lists. */
    private static Column text(String title, String... paths) {
        return new Column(
                title,
                object -> Stream.of(paths).flatMap(path -> values(object, path)).collect(Collectors.joining(",")));
    }

    private static Stream<String> values(Node object, String path) {
        Stream<Node> nodes = Stream.of(object);
        for (String name : path.split("\\.", -1)) {
            nodes = nodes.map(node -> node.get(name))
                    .flatMap(node -> node instanceof Node.Sequence ? node.elements().stream() : Stream.of(node));
        }
        return nodes.filter(Node::exists).map(Node::text);
    }

    private static Column count(String title, String field) {
        return new Column(
                title, object -> Long.toString(object.get("status", field).whole()));
    }

    private static Column capacity(String part) {
        return new Column(
                "Capacity", one -> one.get(part, "capacity", "storage").text(), Ranks::ofQuantity);
    }

    private static String involved(Node event) {
        Node object = event.get("involvedObject");
        return object.get("kind").text().toLowerCase(Locale.ROOT) + "/"
                + object.get("name").text();
    }

    /** The two APIs for events keep their times in different fields. */
    private static String lastSeen(Node event) {
        return Stream.of("series.lastObservedTime", "lastTimestamp", "eventTime", "metadata.creationTimestamp")
                .flatMap(path -> values(event, path))
                .findFirst()
                .orElse("");
    }

    static Node condition(Node object, String type) {
        return object.get("status", "conditions").elements().stream()
                .filter(one -> one.get("type").text().equals(type))
                .findFirst()
                .orElse(new Node.Null());
    }

    static boolean holds(Node object, String condition) {
        return condition(object, condition).get("status").text().equals("True");
    }

    private static String jobStatus(Node job) {
        return Stream.of("Complete", "Failed", "Suspended")
                .filter(type -> holds(job, type))
                .findFirst()
                .orElse("Running");
    }

    private static String completions(Node job) {
        return job.get("status", "succeeded").whole() + "/"
                + Math.max(1, job.get("spec", "completions").whole());
    }

    private static String nodeStatus(Node node) {
        return (holds(node, "Ready") ? "Ready" : "NotReady")
                + (node.get("spec", "unschedulable").text().equals("true") ? ",SchedulingDisabled" : "");
    }

    private static String roles(Node node) {
        return node.get("metadata", "labels").fields().keySet().stream()
                .filter(label -> label.startsWith(ROLE))
                .map(label -> label.substring(ROLE.length()))
                .collect(Collectors.joining(","));
    }

    private static String ports(Node service) {
        return service.get("spec", "ports").elements().stream()
                .map(one -> one.get("port").text()
                        + (one.get("nodePort").whole() == 0
                                ? ""
                                : ":" + one.get("nodePort").text()) + "/"
                        + one.get("protocol").text())
                .collect(Collectors.joining(","));
    }
}
