package io.binnacle.kubernetes;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** A decoded value. Nothing that it returns holds a secret, unless it came from {@link #revealed}. Immutable. */
public final class Decoded {

    /** What to mask. */
    enum Secrecy {
        NONE,
        /** The Secrets that it holds, if any. */
        PARTS,
        /** Those, and whatever looks like a credential. */
        CREDENTIALS,
        /** An object that is stored as a Secret. */
        SECRET,
        WHOLE
    }

    private final Content content;
    private final String encryption;
    private final long modRevision;
    private final Secrecy secrecy;
    private final Node shown;

    Decoded(Content content, String encryption, long modRevision, Secrecy secrecy) {
        this.content = content;
        this.encryption = encryption;
        this.modRevision = modRevision;
        this.secrecy = secrecy;
        shown = mask(new Node.Null());
    }

    public ValueFormat format() {
        return content.format();
    }

    /** The provider and key that encrypted the value, such as {@code k8s:enc:aescbc:v1:key1}, or empty. */
    public String encryption() {
        return encryption;
    }

    /** A sentence on why the value is not opened or not decoded, or empty. */
    public String note() {
        return content.note();
    }

    /** Whether something is hidden. The stored bytes are then a secret too. */
    public boolean isMasked() {
        return Masks.isMasked(content.tree(), shown);
    }

    /** The same value with its secrets. */
    public Decoded revealed() {
        return new Decoded(content, encryption, modRevision, Secrecy.NONE);
    }

    /** The structure as it is stored, so without {@code resourceVersion}. */
    public Node tree() {
        return shown;
    }

    /** Null unless the value is a Kubernetes object. */
    public @Nullable Metadata metadata() {
        return content.isObject() ? Metadata.of(shown) : null;
    }

    /** What {@link #text} is written in: {@code yaml}, {@code json}, {@code text} or {@code hex}. */
    public String language(View view) {
        if (secrecy == Secrecy.WHOLE) return "text";
        if (content.isObject()) return view.syntax().name().toLowerCase(Locale.ROOT);
        return switch (format()) {
            case PROTOBUF, JSON, CBOR -> "json";
            case TEXT, ENCRYPTED -> "text";
            case BINARY -> "hex";
        };
    }

    /** An object as kubectl prints it, or another value as JSON, text or hex. Cut after eight million characters. */
    public String text(View view) {
        Node tree = shown;
        if (content.isObject() && tree instanceof Node.Mapping top && top.get("metadata") instanceof Node.Mapping old) {
            tree = top.with("metadata", old.with("resourceVersion", new Node.Text(Long.toString(modRevision))));
        }
        return print(tree, view);
    }

    /**
     * What a search should look through. A structure has a line {@code name: value} for each field, without quotes or
     * folding, and without {@code managedFields}.
     */
    public String searchText() {
        if (secrecy == Secrecy.WHOLE || format() == ValueFormat.ENCRYPTED) return "";
        if (!shown.exists()) return content.bytes().toUtf8();
        StringBuilder text = new StringBuilder();
        flatten(withoutManagedFields(shown), text);
        return text.toString();
    }

    /** The text for a diff. It leaves out the revision, which always differs. */
    String textAfter(@Nullable Decoded before, View view) {
        return print(before == null ? shown : treeAfter(before), view);
    }

    /** The tree with masks that say whether they cover a change. */
    Node treeAfter(Decoded before) {
        if (secrecy != Secrecy.WHOLE) return mask(before.content.tree());
        return before.content.bytes().equals(content.bytes()) ? Masks.HIDDEN : Masks.CHANGED;
    }

    /** With its secrets: to compare, never to show. */
    Node clearTree() {
        return content.tree();
    }

    private Node mask(Node before) {
        return switch (secrecy) {
            case NONE -> content.tree();
            case PARTS -> Masks.mask(content.tree(), before);
            case CREDENTIALS -> Masks.credentials("", content.tree(), before);
            case SECRET -> Masks.secret(content.tree(), before);
            case WHOLE -> Masks.HIDDEN;
        };
    }

    private String print(Node tree, View view) {
        if (secrecy == Secrecy.WHOLE) return tree.text() + "\n";
        if (content.isObject()) {
            Node object = view.managedFields() ? tree : withoutManagedFields(tree);
            return view.syntax() == View.Syntax.YAML ? YamlPrinter.print(object) : JsonPrinter.object(object);
        }
        return switch (format()) {
            case PROTOBUF, JSON, CBOR -> JsonPrinter.document(tree);
            case TEXT -> Plain.bounded(content.bytes().toUtf8());
            case BINARY -> Plain.hex(content.bytes());
            case ENCRYPTED -> "(" + content.bytes().length() + " bytes, encrypted as " + encryption + ")\n";
        };
    }

    private Node withoutManagedFields(Node tree) {
        return content.isObject() && tree instanceof Node.Mapping top && top.get("metadata") instanceof Node.Mapping old
                ? top.with("metadata", old.without("managedFields"))
                : tree;
    }

    private static void flatten(Node node, StringBuilder text) {
        node.fields().forEach((name, field) -> {
            text.append(name).append(field.text().isEmpty() ? ":\n" : ": ");
            flatten(field, text);
        });
        for (Node element : node.elements()) flatten(element, text);
        if (!node.text().isEmpty()) text.append(node.text()).append('\n');
    }
}
