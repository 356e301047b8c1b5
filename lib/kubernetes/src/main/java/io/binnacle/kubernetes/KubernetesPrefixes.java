package io.binnacle.kubernetes;

import io.binnacle.base.Bytes;
import io.binnacle.base.text.RawText;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the keys of one Kubernetes cluster begin with. Each API server has its own prefix, and OpenShift has several.
 *
 * @param all each ends in a slash, and none begins another; the first is {@link #main}
 */
public record KubernetesPrefixes(List<String> all) {
    public static final KubernetesPrefixes USUAL = of(KubernetesKey.USUAL_PREFIX);

    public static KubernetesPrefixes of(String... all) {
        return new KubernetesPrefixes(List.of(all));
    }

    /** The prefix of kube-apiserver, which has the namespaces and the other built-in kinds. */
    public String main() {
        return all.getFirst();
    }

    public List<Bytes> bytes() {
        return all.stream().map(prefix -> Bytes.of(RawText.bytes(prefix))).toList();
    }

    /** Whether a key has one of the prefixes. */
    public boolean covers(Bytes key) {
        return all.stream().anyMatch(RawText.of(key)::startsWith);
    }

    /** The parts of a key, or null if it is not the key of an object. */
    public @Nullable KubernetesKey parse(Bytes key) {
        for (String prefix : all) {
            KubernetesKey parts = KubernetesKey.parse(key, prefix);
            if (parts != null) return parts;
        }
        return null;
    }

    /** The key of an object of a built-in kind. With empty parts at its end, it is what such keys begin with. */
    public Bytes key(String kind, String namespace, String name) {
        return new KubernetesKey(main(), kind, namespace, name).bytes();
    }
}
