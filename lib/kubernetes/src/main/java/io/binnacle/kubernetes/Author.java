package io.binnacle.kubernetes;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The program that made a change, according to {@code metadata.managedFields}. A program chooses that name itself, so
 * it is no proof, and no user.
 *
 * @param inferred whether the manager is a guess, because no single entry recorded this change
 */
public record Author(String manager, boolean inferred) {
    /** An object with more entries is ignored. Real ones have few, since Kubernetes merges updaters beyond ten. */
    private static final int ENTRIES_MAX = 64;

    /**
     * Returns null if the object does not tell, as when a pod is bound or an object is marked for deletion.
     *
     * @param before the key's previous value, or null if there was none or it is not known
     */
    public static @Nullable Author of(@Nullable Decoded before, Decoded after) {
        Node now = after.clearTree();
        Node then = before == null ? new Node.Null() : before.clearTree();
        List<Node> entries = entries(now);
        List<Node> earlier = entries(then);
        // A write updates the time in its manager's entry. Other entries only lose the fields that it took over.
        List<Node> stamped = those(entries, entry -> {
            Node old = counterpart(entry, earlier);
            return !old.exists() || !old.get("time").equals(entry.get("time"));
        });
        if (!stamped.isEmpty()) return newest(stamped, stamped.size() > 1);
        // Times have whole seconds, so a quick second write changes none. Look for the owner of a changed field.
        List<Node> owners = those(entries, entry -> owns(entry.get("fieldsV1"), then, now));
        return owners.size() == 1 ? newest(owners, true) : null;
    }

    private static List<Node> entries(Node object) {
        List<Node> entries = object.get("metadata", "managedFields").elements();
        return entries.size() > ENTRIES_MAX ? List.of() : entries;
    }

    private static List<Node> those(List<Node> entries, Predicate<Node> test) {
        return entries.stream().filter(test).toList();
    }

    private static Node counterpart(Node entry, List<Node> entries) {
        List<String> identity = List.of("manager", "operation", "subresource", "apiVersion");
        return entries.stream()
                .filter(other ->
                        identity.stream().allMatch(name -> other.get(name).equals(entry.get(name))))
                .findFirst()
                .orElse(new Node.Null());
    }

    private static Author newest(List<Node> entries, boolean inferred) {
        Node entry = entries.stream()
                .max(Comparator.comparing(
                        each -> Objects.requireNonNullElse(each.get("time").time(), Instant.MIN)))
                .orElseThrow();
        return new Author(entry.get("manager").text(), inferred);
    }

    /** Whether a set of fields has one that differs. A list counts as one field. */
    private static boolean owns(Node set, Node before, Node after) {
        if (!(after instanceof Node.Mapping)) return !before.equals(after);
        if (set.fields().isEmpty()) return set.exists() && !before.equals(after);
        for (Map.Entry<String, Node> member : set.fields().entrySet()) {
            if (!member.getKey().startsWith("f:")) continue;
            String name = member.getKey().substring("f:".length());
            if (owns(member.getValue(), before.get(name), after.get(name))) return true;
        }
        return false;
    }
}
