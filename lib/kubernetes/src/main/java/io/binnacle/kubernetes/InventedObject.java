package io.binnacle.kubernetes;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * A Kubernetes object that a demo or a test makes up, with the metadata that an API server would give it. Its fields
 * are written as JSON with single quotes. Immutable.
 */
public record InventedObject(Node.Mapping tree) {

    /** Has only its identity. The type is the API version and the kind, such as {@code apps/v1 Deployment}. */
    public static InventedObject blank(KubernetesKey key, String type, UUID uid, Instant now) {
        String namespace = key.isNamespace() || key.namespace().isEmpty() ? "null" : "'" + key.namespace() + "'";
        String[] words = type.split(" ", 2);
        return new InventedObject(parse("""
            {'apiVersion':'%s','kind':'%s','metadata':{'name':'%s','namespace':%s,'uid':'%s','creationTimestamp':'%s'}}\
            """.formatted(words[0], words[1], key.name(), namespace, uid, now)));
    }

    /** Merges the JSON, and stamps the manager's entry of {@code managedFields} unless the manager is empty. */
    public InventedObject patched(String manager, String json, Instant now) {
        Node.Mapping patch = parse(json);
        if (manager.isEmpty()) return new InventedObject(merge(tree, patch));
        String subresource = patch.fields().size() == 1 && patch.get("status").exists() ? "status" : "";
        Node.Mapping entry = parse("""
            {'manager':'%s','operation':'Update','apiVersion':'%s','time':'%s','fieldsType':'FieldsV1',
             'subresource':'%s'}\
            """.formatted(manager, tree.get("apiVersion").text(), now, subresource))
                .with("fieldsV1", fieldSet(patch));
        List<Node> entries = new ArrayList<>();
        for (Node old : tree.get("metadata", "managedFields").elements()) {
            if (old.get("manager").text().equals(manager)
                    && old.get("subresource").text().equals(subresource)) {
                entry = merge(old, entry);
            } else {
                entries.add(old);
            }
        }
        entries.add(entry);
        Node.Mapping metadata = new Node.Mapping(Map.of("managedFields", new Node.Sequence(entries)));
        return new InventedObject(merge(merge(tree, patch), new Node.Mapping(Map.of("metadata", metadata))));
    }

    /** The fields by which another object refers to this one. */
    public String reference() {
        return "'apiVersion':'%s','kind':'%s','name':'%s','uid':'%s'"
                .formatted(
                        tree.get("apiVersion").text(),
                        tree.get("kind").text(),
                        tree.get("metadata", "name").text(),
                        tree.get("metadata", "uid").text());
    }

    /** The fields of an Event that reports something about this object. */
    public String event(String component, String type, String reason, String message, Instant now) {
        String namespace = tree.get("metadata", "namespace").text();
        return """
            {'involvedObject':{%s,'namespace':'%s'},'type':'%s','reason':'%s','message':'%s',
             'source':{'component':'%s'},'count':1,'firstTimestamp':'%7$s','lastTimestamp':'%7$s'}\
            """.formatted(reference(), namespace, type, reason, message, component, now);
    }

    /** The value in the store. */
    public Bytes stored() {
        return Encoder.encode(tree);
    }

    private static Node fieldSet(Node node) {
        Map<String, Node> set = new LinkedHashMap<>();
        node.fields().forEach((name, field) -> set.put("f:" + name, fieldSet(field)));
        return new Node.Mapping(set);
    }

    private static Node.Mapping merge(Node object, Node patch) {
        Map<String, Node> fields = new LinkedHashMap<>(object.fields());
        patch.fields()
                .forEach((name, field) ->
                        fields.put(name, field instanceof Node.Mapping ? merge(object.get(name), field) : field));
        return new Node.Mapping(fields);
    }

    private static Node.Mapping parse(String json) {
        Node parsed = Content.read(Bytes.utf8(json.replace('\'', '"'))).tree();
        Check.that(parsed instanceof Node.Mapping, "not a JSON object: %s", json);
        return (Node.Mapping) parsed;
    }
}
