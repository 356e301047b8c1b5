package io.binnacle.archive.history;

import java.time.Instant;

/**
 * Changes of one kind that came close together.
 *
 * @param kind created, updated or deleted
 * @param group the keys they fell on
 * @param first the first change; for Kubernetes objects that were deleted, the first mark
 * @param last the last change
 * @param count how many there were
 * @param requested when the API server says that it began, if it does; otherwise the time of {@code first}
 */
public record Burst(
        ChangeLogEntry.Kind kind, Group group, RevisionTime first, RevisionTime last, long count, Instant requested) {

    /**
     * Keys that belong together.
     *
     * @param type how they do
     * @param name the namespace or prefix; empty for all keys
     */
    public record Group(Type type, String name) {
        static final Group ALL = new Group(Type.ALL, "");
    }

    /** The types of groups. */
    public enum Type {
        /** All that were looked at. */
        ALL,
        PREFIX,
        NAMESPACE,
        /** A namespace that Kubernetes was told to delete, from the mark on its Namespace object. */
        WHOLE_NAMESPACE
    }

    static Burst of(ChangeLogEntry.Kind kind, Group group, RevisionTime first, RevisionTime last, long count) {
        return new Burst(kind, group, first, last, count, first.time());
    }

    /** Begins a deletion with an object's mark. */
    static Burst marked(Group group, ChangeLogEntry.Edit mark) {
        ObjectMeta meta = ObjectMeta.read(mark.pair().value());
        Instant requested = meta == null ? null : meta.deletionRequested();
        RevisionTime at = mark.at();
        return new Burst(ChangeLogEntry.Kind.DELETED, group, at, at, 0, requested == null ? at.time() : requested);
    }

    /** This burst with one more change. */
    Burst and(RevisionTime change) {
        return new Burst(kind, group, first, change, count + 1, requested);
    }

    /** The last revision that it has not touched. */
    public long revisionBefore() {
        return first.revision() - 1;
    }

    boolean isWholeNamespace() {
        return group.type == Type.WHOLE_NAMESPACE;
    }

    boolean overlaps(Burst other) {
        return kind == other.kind
                && first.revision() <= other.last.revision()
                && other.first.revision() <= last.revision();
    }

    double seconds() {
        return last.elapsedSeconds() - first.elapsedSeconds();
    }
}
