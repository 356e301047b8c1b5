package io.binnacle.kubernetes;

import io.binnacle.base.Bytes;
import io.binnacle.base.text.RawText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What the key of a Kubernetes object says: {@code PREFIX/KIND/[NAMESPACE/]NAME}.
 *
 * @param prefix the API server's, ending in a slash
 * @param kind such as {@code pods}, {@code services/specs} or {@code example.com/widgets}
 * @param namespace empty for an object outside namespaces; a Namespace object belongs to itself
 */
public record KubernetesKey(String prefix, String kind, String namespace, String name) {
    /** The API server's default, with a slash at its end. */
    public static final String USUAL_PREFIX = "/registry/";

    private static final String NAMESPACES = "namespaces";
    /** The second is OpenShift's. */
    private static final List<String> FOLDERS_OF_KINDS = List.of("services", "oauth");
    /** The resources that are stored under another name. */
    private static final Map<String, String> RESOURCES = Map.of(
            "minions", "nodes",
            "services/specs", "services",
            "services/endpoints", "endpoints",
            "controllers", "replicationcontrollers",
            "ingress", "ingresses");

    /** Takes the API server's prefix, ending in a slash. Returns null for a key of another shape. */
    public static @Nullable KubernetesKey parse(Bytes key, String prefix) {
        String text = RawText.of(key);
        if (!text.startsWith(prefix)) return null;
        String path = text.substring(prefix.length());
        List<String> first = List.of(path.split("/", 2));
        int kindParts = first.getFirst().contains(".") || FOLDERS_OF_KINDS.contains(first.getFirst()) ? 2 : 1;
        List<String> parts = List.of(path.split("/", kindParts + 2));
        if (parts.size() <= kindParts) return null;
        String kind = String.join("/", parts.subList(0, kindParts));
        boolean namespaced = parts.size() > kindParts + 1 || kind.equals(NAMESPACES);
        return new KubernetesKey(prefix, kind, namespaced ? parts.get(kindParts) : "", parts.getLast());
    }

    /**
     * Where an owner may be stored, the likeliest first. A reference tells neither the plural of its kind, nor whether
     * that is built in and has namespaces.
     */
    public static List<KubernetesKey> guesses(Metadata.Owner owner, String namespace, KubernetesPrefixes prefixes) {
        String singular = owner.kind().toLowerCase(Locale.ROOT);
        String plural = singular.replaceFirst("(?<=[^aeiou])y$", "ie").replaceFirst("(s|x|ch|sh)$", "$1e") + "s";
        List<String> kinds = new ArrayList<>(List.of(plural));
        RESOURCES.forEach((stored, resource) -> {
            if (resource.equals(plural)) kinds.set(0, stored);
        });
        int slash = owner.apiVersion().indexOf('/');
        if (owner.apiVersion().contains(".")) kinds.addFirst(owner.apiVersion().substring(0, slash + 1) + plural);
        List<KubernetesKey> keys = new ArrayList<>();
        for (String prefix : prefixes.all()) {
            for (String place : List.of(namespace, ""))
                kinds.forEach(kind -> keys.add(new KubernetesKey(prefix, kind, place, owner.name())));
        }
        return keys;
    }

    /** The key that has these parts. */
    public Bytes bytes() {
        String folder = isNamespace() || namespace.isEmpty() ? "" : namespace + "/";
        return Bytes.of(RawText.bytes(kindPrefix() + folder + name));
    }

    /** What all keys of this kind begin with. */
    public String kindPrefix() {
        return prefix + kind + "/";
    }

    /** The API group if the key has one. The keys of most built-in resources do not. */
    public String group() {
        return kind.contains(".") && kind.contains("/") ? kind.substring(0, kind.indexOf('/')) : "";
    }

    /** What kubectl calls the resource, such as {@code nodes} or {@code widgets}. */
    public String resource() {
        return RESOURCES.getOrDefault(kind, kind.substring(kind.indexOf('/') + 1));
    }

    public boolean isEvent() {
        return kind.equals("events");
    }

    public boolean isNamespace() {
        return kind.equals(NAMESPACES);
    }
}
