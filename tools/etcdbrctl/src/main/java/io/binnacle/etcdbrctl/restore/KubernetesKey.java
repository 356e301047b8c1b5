package io.binnacle.etcdbrctl.restore;

import io.binnacle.base.Bytes;
import io.binnacle.base.command.Flag;
import io.binnacle.base.command.FlagType;
import io.binnacle.base.command.FlagValues;
import io.binnacle.base.command.RawText;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the key of a Kubernetes object says: {@code PREFIX/KIND/[NAMESPACE/]NAME}.
 *
 * @param kind such as {@code pods}, {@code services/specs} or {@code example.com/widgets}
 * @param namespace empty for an object outside namespaces; a Namespace object belongs to itself
 */
record KubernetesKey(String kind, String namespace) {
    static final Flag PREFIX =
            Flag.of(FlagType.STRING, "kubernetes-prefix", "/registry", "the API server's --etcd-prefix");

    private static final Bytes USUAL_PREFIX = Bytes.utf8("/registry/");
    /** The API server writes this key under any prefix. */
    private static final Bytes COMPACTOR = Bytes.utf8("compact_rev_key");

    /** Whether a store with this key serves Kubernetes. */
    static boolean isTelltale(Bytes key) {
        return key.startsWith(USUAL_PREFIX) || key.equals(COMPACTOR);
    }

    /** The flag's value, ending in a slash. */
    static String prefix(FlagValues flags) {
        String prefix = flags.string(PREFIX.name());
        return prefix.endsWith("/") ? prefix : prefix + "/";
    }

    /** Returns null for a key of another shape. */
    static @Nullable KubernetesKey parse(Bytes key, String prefix) {
        String text = RawText.of(key);
        if (!text.startsWith(prefix)) return null;
        List<String> parts = List.of(text.substring(prefix.length()).split("/", 5));
        int kindParts = parts.getFirst().contains(".") || parts.getFirst().equals("services") ? 2 : 1;
        if (parts.size() <= kindParts) return null;
        String kind = String.join("/", parts.subList(0, kindParts));
        boolean namespaced = parts.size() > kindParts + 1 || kind.equals("namespaces");
        return new KubernetesKey(kind, namespaced ? parts.get(kindParts) : "");
    }
}
