package io.binnacle.kubernetes;

import io.binnacle.base.Bytes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.regex.Pattern;

/**
 * Hides Secrets, whether stored as such, nested in another object, or quoted as a manifest in a string. Only fields
 * that are known to be harmless stay visible, because programs copy a Secret's data into annotations.
 */
final class Masks {
    static final Node HIDDEN = new Node.Text("(hidden)");
    static final Node CHANGED = new Node.Text("(hidden, changed)");

    private static final Set<String> OPEN_FIELDS = Set.of("apiVersion", "kind", "type", "immutable");
    private static final Set<String> OPEN_ANNOTATIONS = Set.of(
            "kubernetes.io/service-account.name",
            "kubernetes.io/service-account.uid",
            "meta.helm.sh/release-name",
            "meta.helm.sh/release-namespace");
    private static final Set<String> DATA = Set.of("data", "stringData");
    private static final String SECRET = "Secret";
    private static final Pattern KIND_IN_TEXT = Pattern.compile("kind\\W{1,16}Secret(List)?\\b");
    private static final Pattern DATA_IN_TEXT = Pattern.compile("(\\b|\\\\n)(data|stringData)\\W{0,8}:");

    private static final String CREDENTIAL =
            "(?i)(password|passwd|passphrase|secret|token|(secret|private|access|api)[-_]?key|client-key-data"
                    + "|(?<![a-z]|allow[-_]|proxy_|cgi_)(pass|pwd|credentials?))";
    /** In APISIX, {@code key-auth} holds a consumer's key. */
    private static final Pattern CREDENTIAL_NAME = Pattern.compile(CREDENTIAL + "$|^key-auth$");

    /** Each repetition is bounded, for linear time. */
    private static final Pattern CREDENTIAL_IN_TEXT = Pattern.compile(String.join(
            "|",
            "PRIVATE KEY( BLOCK)?-----",
            "://[^\\s/:@]{0,256}:[^\\s/@]{1,256}@", // a URL
            ":[^\\s:]{1,256}@(tcp|unix)\\(", // a data source of Go's MySQL driver
            "[Bb]earer [\\w.~+/-]{8}",
            CREDENTIAL + "([\\\\\"' ]{0,8}[:=]|>[^<]{1,256}</|[\\\\\"',\\s]{1,32}value\\W{0,2}[:=])"));

    private Masks() {}

    /**
     * Whether a text outside Kubernetes' objects looks like a credential, by its key's or field's name or its shape.
     */
    static boolean isCredential(String name, String text) {
        return !text.isEmpty()
                && (namesCredential(name) || CREDENTIAL_IN_TEXT.matcher(text).find());
    }

    static boolean namesCredential(String name) {
        return CREDENTIAL_NAME.matcher(name).find();
    }

    /** Like {@link #mask}, and hides credentials too. The name is that of the node's field. */
    static Node credentials(String name, Node node, Node before) {
        if (isSecret(node)) return secret(node, before);
        if (node instanceof Node.Mapping && namesCredential(name)) return values(node, before, Set.of());
        if (node instanceof Node.Mapping) {
            // A variable of an environment has its name beside its value.
            String variable = node.get("name").text();
            return each(
                    node, (own, field) -> credentials(own.equals("value") ? variable : own, field, before.get(own)));
        }
        if (isCredential(name, node.text()) || holdsManifest(node.text())) return hide(node, before);
        return elements(node, before, (element, old) -> credentials(name, element, old));
    }

    /** Whether a value that is no object may be a secret, going by its key and its bytes. */
    static boolean mayBeSecret(Bytes key, Bytes value) {
        if (key.toUtf8().contains("/secrets/")) return true;
        boolean binary = value.startsWith(ProtobufReader.MAGIC) || value.startsWith(Content.CBOR_MAGIC);
        return binary ? value.toUtf8().contains(SECRET) : holdsManifest(value.toUtf8());
    }

    /**
     * Returns the same node if it has nothing to hide.
     *
     * @param before what the node is compared with: where that has another value, the mask says so
     */
    static Node mask(Node node, Node before) {
        if (isSecret(node)) return secret(node, before);
        if (node instanceof Node.Text(String text)) return holdsManifest(text) ? hide(node, before) : node;
        if (node instanceof Node.Mapping) return each(node, (name, field) -> mask(field, before.get(name)));
        return elements(node, before, Masks::mask);
    }

    private static Node elements(Node node, Node before, BiFunction<Node, Node, Node> mask) {
        List<Node> masked = new ArrayList<>();
        boolean changed = false;
        for (Node element : node.elements()) {
            int at = masked.size();
            masked.add(mask.apply(element, before.element(at)));
            changed |= isMasked(element, masked.get(at));
        }
        return changed ? new Node.Sequence(masked) : node;
    }

    /** Masks an object as a Secret, whatever kind it claims. */
    static Node secret(Node object, Node before) {
        return each(object, (name, field) -> {
            if (OPEN_FIELDS.contains(name) && field.fields().isEmpty()) return field;
            if (name.equals("metadata") && field instanceof Node.Mapping) return metadata(field, before.get(name));
            return DATA.contains(name) ? values(field, before.get(name), Set.of()) : hide(field, before.get(name));
        });
    }

    static Node hide(Node node, Node before) {
        return before.exists() && !before.equals(node) ? CHANGED : HIDDEN;
    }

    /** Compares by identity, since {@code equals} on whole subtrees at every level would take quadratic time. */
    @SuppressWarnings("ReferenceEquality")
    static boolean isMasked(Node node, Node masked) {
        return node != masked;
    }

    private static Node metadata(Node metadata, Node before) {
        return each(metadata, (name, field) -> {
            if (name.equals("annotations")) return values(field, before.get(name), OPEN_ANNOTATIONS);
            return name.startsWith(ProtobufReader.UNKNOWN) ? hide(field, before.get(name)) : field;
        });
    }

    private static Node values(Node node, Node before, Set<String> open) {
        if (!(node instanceof Node.Mapping)) return hide(node, before);
        return each(node, (name, value) -> open.contains(name) ? value : hide(value, before.get(name)));
    }

    private static Node each(Node mapping, BiFunction<String, Node, Node> mask) {
        Map<String, Node> masked = new LinkedHashMap<>();
        mapping.fields().forEach((name, field) -> {
            Node shown = mask.apply(name, field);
            if (isMasked(field, shown)) masked.put(name, shown);
        });
        if (masked.isEmpty()) return mapping;
        Map<String, Node> all = new LinkedHashMap<>(mapping.fields());
        all.putAll(masked);
        return new Node.Mapping(all);
    }

    /** A mere reference to a Secret has a kind too, but none of these fields. */
    private static boolean isSecret(Node node) {
        String kind = node.get("kind").text();
        return (kind.equals(SECRET) || kind.equals("SecretList"))
                && node.fields().keySet().stream()
                        .anyMatch(name -> DATA.contains(name)
                                || name.equals("metadata")
                                || name.equals("items")
                                || name.startsWith(ProtobufReader.UNKNOWN));
    }

    private static boolean holdsManifest(String text) {
        return text.contains(SECRET)
                && KIND_IN_TEXT.matcher(text).find()
                && DATA_IN_TEXT.matcher(text).find();
    }
}
