package io.binnacle.prove.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.binnacle.prove.process.Texts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * A static pod's manifest. Container settings that {@link Container} would not honour are refused.
 *
 * @param manifest a pod with one container
 */
record StaticPod(JsonNode manifest) {
    private static final Set<String> KNOWN = Set.of(
            "name",
            "image",
            "imagePullPolicy",
            "command",
            "ports",
            "resources",
            "volumeMounts",
            "startupProbe",
            "livenessProbe",
            "readinessProbe");

    record Probe(String url, Duration delay, Duration timeout, Duration period, int failuresMax) {}

    StaticPod {
        JsonNode containers = manifest.requiredAt("/spec/containers");
        List<String> unknown = new ArrayList<>();
        containers.required(0).fieldNames().forEachRemaining(unknown::add);
        unknown.removeAll(KNOWN);
        if (containers.size() > 1) unknown.add("several containers");
        if (containers.at("/0/resources").has("limits")) unknown.add("limits");
        if (!manifest.at("/spec/hostNetwork").asBoolean()) unknown.add("a pod network");
        if (!unknown.isEmpty()) throw new IllegalArgumentException(Api.name(manifest) + ": cannot run " + unknown);
    }

    String name() {
        return Api.name(manifest);
    }

    String image() {
        return container().required("image").asText();
    }

    List<String> command() {
        return Texts.elements(container().required("command"));
    }

    Duration grace() {
        return seconds(manifest.path("spec"), "terminationGracePeriodSeconds", 30);
    }

    /** For each mount the host's path, the container's, and "ro" or "rw". */
    List<String> mounts() {
        List<String> words = new ArrayList<>();
        for (JsonNode mount : container().path("volumeMounts")) {
            words.add(named(manifest.at("/spec/volumes"), mount.required("name"))
                    .requiredAt("/hostPath/path")
                    .asText());
            words.add(mount.required("mountPath").asText());
            words.add(mount.path("readOnly").asBoolean() ? "ro" : "rw");
        }
        return words;
    }

    /** The "startup", "liveness" or "readiness" probe, with Kubernetes' defaults. */
    Optional<Probe> probe(String kind) {
        JsonNode probe = container().path(kind + "Probe");
        if (probe.isMissingNode()) return Optional.empty();
        JsonNode get = probe.required("httpGet");
        JsonNode port = get.required("port");
        if (port.isTextual()) port = named(container().path("ports"), port).required("containerPort");
        String url = get.path("scheme").asText("HTTP").toLowerCase(Locale.ROOT) + "://"
                + get.required("host").asText() + ":" + port.asInt()
                + get.required("path").asText();
        return Optional.of(new Probe(
                url,
                seconds(probe, "initialDelaySeconds", 0),
                seconds(probe, "timeoutSeconds", 1),
                seconds(probe, "periodSeconds", 10),
                probe.path("failureThreshold").asInt(3)));
    }

    /** The object that stands for this pod in the API. kubeadm finds members by it, and restarts by its hash. */
    JsonNode mirror(JsonNode node) {
        ObjectNode pod = manifest.deepCopy();
        String hash = Integer.toHexString(manifest.toString().hashCode());
        ObjectNode metadata = pod.withObject("/metadata").put("name", name() + "-" + Api.name(node));
        metadata.withObject("/annotations")
                .put("kubernetes.io/config.hash", hash)
                .put("kubernetes.io/config.mirror", hash);
        metadata.putArray("ownerReferences")
                .addObject()
                .put("apiVersion", "v1")
                .put("kind", "Node")
                .put("controller", true)
                .put("name", Api.name(node))
                .put("uid", node.at("/metadata/uid").asText());
        pod.withObject("/spec")
                .put("nodeName", Api.name(node))
                .putArray("tolerations")
                .addObject()
                .put("operator", "Exists");
        return pod;
    }

    private JsonNode container() {
        return manifest.at("/spec/containers/0");
    }

    private static Duration seconds(JsonNode parent, String field, int otherwise) {
        return Duration.ofSeconds(parent.path(field).asInt(otherwise));
    }

    private static JsonNode named(JsonNode list, JsonNode name) {
        return list.valueStream()
                .filter(entry -> entry.path("name").equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no " + name + " in " + list));
    }
}
