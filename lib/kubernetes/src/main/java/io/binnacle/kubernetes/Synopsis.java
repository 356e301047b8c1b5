package io.binnacle.kubernetes;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** A change in a few words, such as {@code spec.replicas: 2 → 3}. */
public final class Synopsis {
    /** Metadata that changes as a side effect of other changes, and is not worth naming. */
    private static final Set<String> BOOKKEEPING_FIELDS =
            Set.of("managedFields", "generation", "kubectl.kubernetes.io/last-applied-configuration");
    /** What to name, if several fields changed. A field that is not listed ranks as the empty prefix. */
    private static final List<String> RANKS =
            List.of("metadata.deletion", "spec", "", "status.phase", "status", "status.conditions", "metadata");

    private static final int VALUE_CHARS_MAX = 48;
    private static final int NAME_CHARS_MAX = 64;
    private static final int PATH_CHARS_MAX = 160;

    private String words = "";
    private int rank = Integer.MAX_VALUE;
    private int changes;

    private Synopsis() {}

    /** Names the chief field that differs and counts the others. Empty if no field differs, or there are none. */
    public static String of(Decoded before, Decoded after) {
        if (before.tree().fields().isEmpty() || after.tree().fields().isEmpty()) return "";
        Synopsis synopsis = new Synopsis();
        synopsis.compare("", before.tree(), after.treeAfter(before));
        return synopsis.changes > 1 ? synopsis.words + ", and " + (synopsis.changes - 1) + " more" : synopsis.words;
    }

    private void compare(String path, Node before, Node after) {
        if (before instanceof Node.Mapping && after instanceof Node.Mapping) {
            Set<String> names = new LinkedHashSet<>(after.fields().keySet());
            names.addAll(before.fields().keySet());
            if (path.startsWith("metadata")) names.removeAll(BOOKKEEPING_FIELDS);
            for (String name : names) {
                String step = (path.isEmpty() ? "" : ".") + cut(name, NAME_CHARS_MAX);
                compare(cut(path + step, PATH_CHARS_MAX), before.get(name), after.get(name));
            }
        } else if (before instanceof Node.Sequence(List<Node> from) && after instanceof Node.Sequence(List<Node> to)) {
            for (int i = 0; i < Math.max(from.size(), to.size()); i++) {
                compare(cut(path + "[" + i + "]", PATH_CHARS_MAX), before.element(i), after.element(i));
            }
        } else if (!before.equals(after)) {
            note(path, before, after);
        }
    }

    private void note(String path, Node before, Node after) {
        changes++;
        int ranked = RANKS.indexOf("");
        for (int i = 0; i < RANKS.size(); i++) {
            if (path.startsWith(RANKS.get(i))
                    && RANKS.get(i).length() > RANKS.get(ranked).length()) ranked = i;
        }
        if (ranked >= rank) return;
        rank = ranked;
        if (!after.exists()) {
            words = path + " removed";
        } else if (!before.exists()) {
            words = path + (isShort(after) ? ": " + after.text() : " added");
        } else {
            words = path
                    + (isShort(before) && isShort(after) ? ": " + before.text() + " → " + after.text() : " changed");
        }
    }

    private static boolean isShort(Node node) {
        String text = node.text();
        return !text.isEmpty()
                && text.length() <= VALUE_CHARS_MAX
                && !text.contains("\n")
                && !node.equals(Masks.HIDDEN)
                && !node.equals(Masks.CHANGED);
    }

    private static String cut(String text, int charsMax) {
        return text.length() > charsMax ? text.substring(0, charsMax) + "…" : text;
    }
}
