package io.binnacle.prove.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.base.Check;
import io.binnacle.prove.process.RealEtcd;
import io.binnacle.prove.process.Texts;
import io.binnacle.prove.process.ToolRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Stands in for a container runtime. Binnacle's images are unpacked and entered. For Kubernetes' own images, etcd's
 * among them, the program of that name runs on the host.
 *
 * @param directory shared by all hosts; has a folder for each image, under its full name
 */
record Images(Path directory) {
    /** Unpacks an OCI archive, by way of an empty directory. */
    void load(Path archive, Path scratch) throws IOException {
        untar(archive, scratch);
        JsonNode entry = Texts.json(Texts.read(scratch.resolve("index.json"))).requiredAt("/manifests/0");
        JsonNode manifest = Texts.json(Texts.read(blob(scratch, entry)));
        Path image = directory.resolve(
                entry.requiredAt("/annotations/io.containerd.image.name").asText());
        Path root = Files.createDirectories(image.resolve("root"));
        for (JsonNode layer : manifest.required("layers")) untar(blob(scratch, layer), root);
        Files.copy(blob(scratch, manifest.required("config")), image.resolve("config"));
    }

    /** Sets the program for Kubernetes' own etcd image. */
    void link(RealEtcd etcd) throws IOException {
        Files.createSymbolicLink(directory.resolve("etcd"), etcd.directory().resolve("server"));
    }

    /** The command that becomes the pod's process. */
    List<String> command(StaticPod pod) {
        List<String> words = new ArrayList<>();
        if (pod.image().startsWith("registry.k8s.io/")) {
            words.addAll(List.of("env", "PATH=" + directory + ":" + System.getenv("PATH")));
        } else {
            Path image = directory.resolve(pod.image());
            Check.that(Files.exists(image), "no archive holds " + pod.image());
            JsonNode config = Texts.json(Texts.read(image.resolve("config"))).required("config");
            Check.that(config.path("User").asText().matches("(0(:0)?)?"), "only root can read kubeadm's keys");
            words.addAll(List.of(
                    "unshare", "--mount", "sh", "-c", Texts.resource(Images.class, "container.sh"), "container.sh"));
            words.add(image.resolve("root").toString());
            words.addAll(pod.mounts());
            words.add("--");
            config.required("Env").forEach(variable -> words.add(variable.asText()));
        }
        words.addAll(pod.command());
        return words;
    }

    private static Path blob(Path layout, JsonNode descriptor) {
        return layout.resolve("blobs")
                .resolve(descriptor.required("digest").asText().replace(':', '/'));
    }

    private static void untar(Path archive, Path into) {
        ToolRun.of("tar", "-xf", archive.toString(), "-C", into.toString()).output();
    }
}
