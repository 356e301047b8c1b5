package io.binnacle.archive.history;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.text.RawText;
import io.binnacle.kubernetes.KubernetesKey;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the bursts in a change log, in bounded memory: per namespace or top-level prefix, and over all keys. Kubernetes
 * Events and Lease renewals are background noise, and count only as part of a namespace's deletion.
 */
public final class Bursts {
    private static final int SERIES_MAX = 30_000;
    private static final int BURSTS_MAX = 1_000;
    private static final int NAME_CHARS_MAX = 256;
    private static final long MARKS_BYTES_MAX = 16 << 20;
    private static final int MARK_BYTES = 200;
    /** An object that was terminating for longer than this was stuck, so its mark is not the start of a burst. */
    private static final double GRACE_SECONDS_MAX = 300;
    /** The deletion of even a small namespace is worth showing. */
    private static final long NAMESPACE_WEIGHT_MIN = 50;

    private static final Set<String> RENEWED = Set.of("leases", "masterleases");
    private static final Comparator<Burst> BY_END =
            Comparator.comparingLong(burst -> burst.last().revision());
    private static final Comparator<Burst> BY_WEIGHT =
            Comparator.comparingLong(Bursts::weight).thenComparing(BY_END);

    private record Subject(ChangeLogEntry.Kind kind, Burst.Group group) {}

    private final Map<Subject, BurstDetector> series = new HashMap<>();
    private final Map<Burst.Group, Long> podsGone = new HashMap<>();
    private final PriorityQueue<Burst> found = new PriorityQueue<>(BY_WEIGHT);
    private final NamespaceDeletions namespaces = new NamespaceDeletions(this::keep);
    /** When each terminating object was first marked, oldest first. */
    private final Map<Bytes, RevisionTime> marks = new LinkedHashMap<>();

    private long marksBytes;

    public void add(ChangeLogEntry.Edit edit) {
        KubernetesKey object = edit.object();
        if (object != null && !object.namespace().isEmpty() && namespaces.add(edit, object)) return;
        if (object != null && isRoutine(object, edit.kind())) return;
        Bytes key = edit.pair().key();
        if (edit.kind() == ChangeLogEntry.Kind.TERMINATING) {
            mark(key, edit.at());
            return;
        }
        RevisionTime mark = marks.remove(key);
        if (mark != null) marksBytes -= MARK_BYTES + key.length();
        RevisionTime origin = edit.at();
        if (mark != null
                && edit.kind() == ChangeLogEntry.Kind.DELETED
                && origin.elapsedSeconds() - mark.elapsedSeconds() <= GRACE_SECONDS_MAX) {
            origin = mark;
        }
        count(Burst.Group.ALL, edit, origin);
        Burst.Group group = group(key, object);
        if (group != null) count(group, edit, origin);
        if (object != null && group != null && object.kind().equals("pods")) followPods(group, edit.kind());
    }

    /** Offsets a deleted pod against one created in its namespace, so that a rollout is no burst of deletions. */
    private void followPods(Burst.Group group, ChangeLogEntry.Kind kind) {
        BurstDetector deletions = series.get(new Subject(ChangeLogEntry.Kind.DELETED, group));
        if (deletions == null) return;
        if (kind == ChangeLogEntry.Kind.DELETED) podsGone.merge(group, 1L, Long::sum);
        if (kind != ChangeLogEntry.Kind.CREATED || !podsGone.containsKey(group)) return;
        podsGone.computeIfPresent(group, (unused, count) -> count == 1 ? null : count - 1);
        deletions.offset();
        Check.present(series.get(new Subject(ChangeLogEntry.Kind.DELETED, Burst.Group.ALL)))
                .offset();
    }

    private static boolean isRoutine(KubernetesKey object, ChangeLogEntry.Kind kind) {
        return object.isEvent() || (kind == ChangeLogEntry.Kind.UPDATED && RENEWED.contains(object.kind()));
    }

    private void mark(Bytes key, RevisionTime at) {
        if (marks.containsKey(key)) return;
        marks.put(Bytes.of(key.toByteArray()), at);
        marksBytes += MARK_BYTES + key.length();
        for (Iterator<Bytes> oldest = marks.keySet().iterator(); marksBytes > MARKS_BYTES_MAX; oldest.remove()) {
            marksBytes -= MARK_BYTES + oldest.next().length();
        }
    }

    private Burst.@Nullable Group group(Bytes key, @Nullable KubernetesKey object) {
        if (object == null) {
            String text = RawText.of(key);
            int slash = text.indexOf('/', 1);
            return slash < 0 ? null : new Burst.Group(Burst.Type.PREFIX, text.substring(0, slash + 1));
        }
        return object.namespace().isEmpty()
                ? new Burst.Group(Burst.Type.PREFIX, object.kindPrefix())
                : new Burst.Group(Burst.Type.NAMESPACE, object.namespace());
    }

    /** Groups beyond the bounds are counted only among all keys. */
    private void count(Burst.Group group, ChangeLogEntry.Edit edit, RevisionTime origin) {
        Subject subject = new Subject(edit.kind(), group);
        boolean fits = series.size() < SERIES_MAX && group.name().length() <= NAME_CHARS_MAX;
        if (fits || group.equals(Burst.Group.ALL) || series.containsKey(subject)) {
            series.computeIfAbsent(subject, unused -> new BurstDetector(edit.kind(), group, this::keep))
                    .add(origin, edit.at());
        }
    }

    private static long weight(Burst burst) {
        return Math.max(burst.count(), burst.isWholeNamespace() ? NAMESPACE_WEIGHT_MIN : 0);
    }

    private void keep(Burst burst) {
        found.add(burst);
        if (found.size() > BURSTS_MAX) found.remove();
    }

    /**
     * Ends the log and lists its largest bursts in order. A burst over all keys is listed only if it is not mostly one
     * group's.
     */
    public List<Burst> largest(ChangeLog.Extent extent, int countMax) {
        List<Burst> all = end(extent);
        return all.stream()
                .filter(burst ->
                        !burst.group().equals(Burst.Group.ALL) || all.stream().noneMatch(part -> isMostOf(part, burst)))
                .sorted(BY_WEIGHT.reversed())
                .limit(countMax)
                .sorted(Comparator.comparingLong(Burst::revisionBefore))
                .toList();
    }

    private static boolean isMostOf(Burst part, Burst whole) {
        return !part.group().equals(whole.group()) && part.overlaps(whole) && 3 * part.count() >= 2 * whole.count();
    }

    /** Ends the log and lists the deleted namespaces and the bursts of deletions over all keys, by their ends. */
    List<Burst> deletions(ChangeLog.Extent extent) {
        return end(extent).stream()
                .filter(burst -> burst.kind() == ChangeLogEntry.Kind.DELETED)
                .filter(burst -> burst.isWholeNamespace() || burst.group().equals(Burst.Group.ALL))
                .sorted(BY_END)
                .toList();
    }

    /** The last two runs of deletions outside a namespace's, however small. */
    List<Burst> lastDeletions() {
        BurstDetector deletions = series.get(new Subject(ChangeLogEntry.Kind.DELETED, Burst.Group.ALL));
        return deletions == null ? List.of() : deletions.lastRuns();
    }

    private List<Burst> end(ChangeLog.Extent extent) {
        series.values().forEach(BurstDetector::end);
        namespaces.end();
        double seconds = extent.last() == null ? 0 : extent.last().elapsedSeconds();
        List<Burst> whole = found.stream().filter(Burst::isWholeNamespace).toList();
        Stream<Burst> others = found.stream()
                .filter(burst -> !burst.isWholeNamespace())
                .filter(burst -> Check.present(series.get(new Subject(burst.kind(), burst.group())))
                        .standsOut(burst, seconds))
                .filter(burst -> whole.stream().noneMatch(deletion -> repeats(burst, deletion)));
        return Stream.concat(whole.stream(), others).toList();
    }

    /** The deletion of an unreadable namespace shows only at its end, when its keys are already counted. */
    private static boolean repeats(Burst burst, Burst namespace) {
        return burst.overlaps(namespace)
                && burst.first().revision() > namespace.first().revision()
                && burst.count() <= namespace.count()
                && burst.group().name().equals(namespace.group().name());
    }
}
