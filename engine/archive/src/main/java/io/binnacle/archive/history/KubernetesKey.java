package io.binnacle.archive.history;

import io.binnacle.base.Bytes;
import io.binnacle.base.command.RawText;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the key of a Kubernetes object says: {@code PREFIX/KIND/[NAMESPACE/]NAME}.
 *
 * @param kind such as {@code pods}, {@code services/specs} or {@code example.com/widgets}
 * @param namespace empty for an object outside namespaces; a Namespace object belongs to itself
 */
public record KubernetesKey(String kind, String namespace) {
    private static final String NAMESPACES = "namespaces";
    private static final Bytes USUAL_PREFIX = Bytes.utf8("/registry/");
    /** The API server writes this key under any prefix. */
    private static final Bytes COMPACTOR = Bytes.utf8("compact_rev_key");

    /** Whether a store with this key serves Kubernetes. */
    public static boolean isTelltale(Bytes key) {
        return key.startsWith(USUAL_PREFIX) || key.equals(COMPACTOR);
    }

    /** Takes the API server's prefix, ending in a slash. Returns null for a key of another shape. */
    public static @Nullable KubernetesKey parse(Bytes key, String prefix) {
        String text = RawText.of(key);
        if (!text.startsWith(prefix)) return null;
        List<String> parts = List.of(text.substring(prefix.length()).split("/", 5));
        int kindParts = parts.getFirst().contains(".") || parts.getFirst().equals("services") ? 2 : 1;
        if (parts.size() <= kindParts) return null;
        String kind = String.join("/", parts.subList(0, kindParts));
        boolean namespaced = parts.size() > kindParts + 1 || kind.equals(NAMESPACES);
        return new KubernetesKey(kind, namespaced ? parts.get(kindParts) : "");
    }

    /** Whether this is the key of a Namespace object. */
    public boolean isNamespace() {
        return kind.equals(NAMESPACES);
    }
}
