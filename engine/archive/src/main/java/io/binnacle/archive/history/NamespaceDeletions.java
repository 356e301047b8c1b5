package io.binnacle.archive.history;

import io.binnacle.kubernetes.KubernetesKey;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Follows the namespaces that Kubernetes deletes: it marks the Namespace object, deletes the content over seconds or
 * minutes, and removes the object last. If the object cannot be read the mark cannot be seen, and the first of the
 * updates that lead up to the removal is taken for it.
 */
final class NamespaceDeletions {
    private static final int OPEN_MAX = 100_000;
    private static final double UPDATE_PAUSE_SECONDS_MAX = 600;

    private record Suspect(Burst deletion, RevisionTime updated) {}

    private final Consumer<Burst> deletions;
    private final Map<String, Burst> marked = new HashMap<>();
    private final Map<String, Suspect> opaque = new HashMap<>();

    NamespaceDeletions(Consumer<Burst> deletions) {
        this.deletions = deletions;
    }

    /** Takes a change in a namespace, and says whether it is known to be part of that namespace's deletion. */
    boolean add(ChangeLogEntry.Edit edit, KubernetesKey object) {
        String name = object.namespace();
        if (edit.kind() == ChangeLogEntry.Kind.DELETED) {
            marked.computeIfPresent(name, (unused, deletion) -> deletion.and(edit.at()));
            opaque.computeIfPresent(name, (unused, old) -> new Suspect(old.deletion.and(edit.at()), old.updated));
        }
        if (!object.isNamespace()) return marked.containsKey(name);
        Burst.Group group = new Burst.Group(Burst.Type.WHOLE_NAMESPACE, name);
        boolean fits = marked.size() + opaque.size() < OPEN_MAX;
        if (edit.kind() == ChangeLogEntry.Kind.TERMINATING) {
            if (fits) marked.computeIfAbsent(name, unused -> Burst.marked(group, edit));
            return true;
        }
        Burst ended = marked.remove(name);
        Suspect suspect = opaque.remove(name);
        boolean leadsUp = suspect != null
                && edit.at().elapsedSeconds() - suspect.updated.elapsedSeconds() <= UPDATE_PAUSE_SECONDS_MAX;
        Burst begun = suspect != null && leadsUp ? suspect.deletion : null;
        if (edit.kind() == ChangeLogEntry.Kind.DELETED && ended == null) ended = begun;
        if (edit.kind() == ChangeLogEntry.Kind.UPDATED
                && fits
                && ObjectMeta.read(edit.pair().value()) == null) {
            opaque.put(name, new Suspect(begun == null ? Burst.marked(group, edit) : begun, edit.at()));
        }
        if (ended != null) deletions.accept(ended);
        return ended != null;
    }

    /** Reports the deletions that are still under way. */
    void end() {
        marked.values().forEach(deletions);
        marked.clear();
    }
}
