package io.binnacle.packager;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import org.apache.commons.codec.digest.DigestUtils;

/** The files of an OCI image layout that holds one image. */
final class OciLayout {
    private static final String TYPE = "application/vnd.oci.image.";

    private final Tree tree = new Tree().text("oci-layout", "{\"imageLayoutVersion\":\"1.0.0\"}");

    private OciLayout() {}

    static Tree of(String name, Stamp stamp, ObjectNode settings, List<Tarball> layers) throws IOException {
        OciLayout layout = new OciLayout();
        ObjectNode config = platform(stamp).put("created", stamp.time().toString());
        config.set("config", settings);
        ArrayNode hashes = config.putObject("rootfs").put("type", "layers").putArray("diff_ids");
        ArrayNode history = config.putArray("history");
        ObjectNode manifest = document("manifest.v1+json");
        ArrayNode blobs = manifest.putArray("layers");
        for (Tarball layer : layers) {
            hashes.add("sha256:" + layer.plainSha256());
            history.addObject().put("created", stamp.time().toString()).put("created_by", "packages/build");
            blobs.add(layout.store("layer.v1.tar+gzip", () -> Files.readAllBytes(layer.file())));
        }
        manifest.set("config", layout.store("config.v1+json", json(config)));

        ObjectNode image = layout.store("manifest.v1+json", json(manifest));
        image.set("platform", platform(stamp));
        image.putObject("annotations")
                .put("io.containerd.image.name", name)
                .put("org.opencontainers.image.ref.name", name);
        ObjectNode index = document("index.v1+json");
        index.putArray("manifests").add(image);
        return layout.tree.text("index.json", index.toString()).text("manifest.json", forDocker(name, manifest));
    }

    /** What Docker's classic image store reads in place of the index. */
    private static String forDocker(String name, ObjectNode manifest) {
        ObjectNode image = JsonNodeFactory.instance.objectNode().put("Config", path(manifest.get("config")));
        image.putArray("RepoTags").add(name);
        ArrayNode layers = image.putArray("Layers");
        for (JsonNode layer : manifest.get("layers")) layers.add(path(layer));
        return "[" + image + "]";
    }

    private static String path(JsonNode descriptor) {
        return "blobs/" + descriptor.get("digest").asText().replace(':', '/');
    }

    /** Adds a blob and returns its descriptor. */
    private ObjectNode store(String type, Tree.Source source) throws IOException {
        byte[] bytes = source.read();
        String hash = DigestUtils.sha256Hex(bytes);
        tree.put("blobs/sha256/" + hash, new Tree.File(Tree.PLAIN, source));
        return JsonNodeFactory.instance
                .objectNode()
                .put("mediaType", TYPE + type)
                .put("digest", "sha256:" + hash)
                .put("size", bytes.length);
    }

    private static Tree.Source json(ObjectNode node) {
        return () -> node.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static ObjectNode document(String type) {
        return JsonNodeFactory.instance.objectNode().put("schemaVersion", 2).put("mediaType", TYPE + type);
    }

    private static ObjectNode platform(Stamp stamp) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("architecture", stamp.architecture())
                .put("os", "linux");
    }
}
