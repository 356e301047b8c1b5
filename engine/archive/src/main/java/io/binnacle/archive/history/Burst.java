package io.binnacle.archive.history;

import io.binnacle.base.Bytes;
import java.time.Instant;

/**
 * Whole requests of one kind that came close together, or one request with many keys.
 *
 * @param kind created, updated or deleted
 * @param group the keys they fell on
 * @param prefix what all those keys begin with
 * @param first the first change; for Kubernetes objects that were deleted, the first mark
 * @param last the last change
 * @param count how many changes there were
 * @param requests how many revisions made them
 * @param requested when the API server says that it began, if it does; otherwise the time of {@code first}
 */
public record Burst(
        ChangeLogEntry.Kind kind,
        Group group,
        Bytes prefix,
        RevisionTime first,
        RevisionTime last,
        long count,
        long requests,
        Instant requested) {

    /**
     * Keys that belong together.
     *
     * @param type how they do
     * @param name the namespace, or the prefix of the kind; empty for all keys
     */
    public record Group(Type type, String name) {
        static final Group ALL = new Group(Type.ALL, "");
    }

    /** The types of groups. */
    public enum Type {
        /** All that were looked at. */
        ALL,
        /** A kind of Kubernetes objects that have no namespace. */
        KIND,
        NAMESPACE,
        /** A namespace that Kubernetes was told to delete, from the mark on its Namespace object. */
        WHOLE_NAMESPACE
    }

    static Burst of(Group group, ChangeBatch request) {
        RevisionTime first = request.origin();
        return new Burst(
                request.kind(), group, request.prefix(), first, request.at(), request.count(), 1, first.time());
    }

    /** Begins a deletion with an object's mark. */
    static Burst marked(Group group, ChangeLogEntry.Edit mark) {
        ObjectMeta meta = ObjectMeta.read(mark.pair().value());
        Instant requested = meta == null ? null : meta.deletionRequested();
        RevisionTime at = mark.at();
        return new Burst(
                ChangeLogEntry.Kind.DELETED,
                group,
                Bytes.EMPTY,
                at,
                at,
                0,
                0,
                requested == null ? at.time() : requested);
    }

    /** This burst with one more change. */
    Burst and(RevisionTime change) {
        long more = requests == 0 || change.revision() != last.revision() ? 1 : 0;
        return new Burst(kind, group, prefix, first, change, count + 1, requests + more, requested);
    }

    /** This burst with a later request. */
    Burst and(ChangeBatch next) {
        RevisionTime begin = next.origin().revision() < first.revision() ? next.origin() : first;
        return new Burst(
                kind,
                group,
                ChangeBatch.common(prefix, next.prefix()),
                begin,
                next.at(),
                count + next.count(),
                requests + 1,
                begin.time());
    }

    /** Whether it has the last request of another. One of a group has only those that lie wholly in the group. */
    boolean holds(Burst other) {
        return kind == other.kind
                && (group.type == Type.ALL || group.name.equals(other.group.name))
                && first.revision() <= other.last.revision()
                && other.last.revision() <= last.revision();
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
