package io.binnacle.archive.history;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.kubernetes.KubernetesKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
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
 * Finds the bursts in a change log, in bounded memory: per namespace or kind, and over all keys. It never divides a
 * request, and lists one with many keys by itself unless a burst has it. Kubernetes Events and Lease renewals are
 * background noise, and count only as part of a namespace's deletion or of a request with other keys.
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
    private final Map<ChangeLogEntry.Kind, PriorityQueue<Burst>> largeRequests =
            new EnumMap<>(ChangeLogEntry.Kind.class);

    /** The revision that is being read, and the kinds of which it has changes that count. */
    private final Map<ChangeLogEntry.Kind, ChangeBatch> open = new EnumMap<>(ChangeLogEntry.Kind.class);

    private final Set<ChangeLogEntry.Kind> notable = EnumSet.noneOf(ChangeLogEntry.Kind.class);
    private long revision;

    private final NamespaceDeletions namespaces = new NamespaceDeletions(burst -> keep(found, burst));
    /** When each terminating object was first marked, oldest first. */
    private final Map<Bytes, RevisionTime> marks = new LinkedHashMap<>();

    private long marksBytes;

    public void add(ChangeLogEntry.Edit edit) {
        if (edit.at().revision() != revision) endRevision();
        revision = edit.at().revision();
        KubernetesKey object = edit.object();
        boolean counts = object == null
                || !((!object.namespace().isEmpty() && namespaces.add(edit, object)) || isRoutine(object, edit.kind()));
        Bytes key = edit.pair().key();
        if (edit.kind() == ChangeLogEntry.Kind.TERMINATING) {
            if (counts) mark(key, edit.at());
            return;
        }
        Bytes prefix =
                Bytes.of(key.slice(0, Math.min(key.length(), NAME_CHARS_MAX)).toByteArray());
        Burst.Group group = group(object);
        open.merge(
                edit.kind(), new ChangeBatch(edit.kind(), origin(edit), edit.at(), group, prefix, 1), ChangeBatch::and);
        if (counts) notable.add(edit.kind());
        if (counts && object != null && object.kind().equals("pods")) followPods(group, edit.kind());
    }

    /** Takes a whole request, in its place among the changes. */
    public void add(ChangeBatch request) {
        endRevision();
        count(request);
    }

    private RevisionTime origin(ChangeLogEntry.Edit edit) {
        RevisionTime mark = marks.remove(edit.pair().key());
        if (mark == null) return edit.at();
        marksBytes -= MARK_BYTES + edit.pair().key().length();
        boolean graceful = edit.kind() == ChangeLogEntry.Kind.DELETED
                && edit.at().elapsedSeconds() - mark.elapsedSeconds() <= GRACE_SECONDS_MAX;
        return graceful ? mark : edit.at();
    }

    private void endRevision() {
        notable.forEach(kind -> count(Check.present(open.get(kind))));
        notable.clear();
        open.clear();
    }

    /** Offsets a deleted pod against one created in its namespace, so that a rollout is no burst of deletions. */
    private void followPods(Burst.Group group, ChangeLogEntry.Kind kind) {
        if (kind == ChangeLogEntry.Kind.DELETED && podsGone.size() < SERIES_MAX) podsGone.merge(group, 1L, Long::sum);
        BurstDetector deletions = series.get(new Subject(ChangeLogEntry.Kind.DELETED, group));
        if (deletions == null || kind != ChangeLogEntry.Kind.CREATED || !podsGone.containsKey(group)) return;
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

    private static Burst.Group group(@Nullable KubernetesKey object) {
        if (object == null) return Burst.Group.ALL;
        return object.namespace().isEmpty()
                ? new Burst.Group(Burst.Type.KIND, object.kindPrefix())
                : new Burst.Group(Burst.Type.NAMESPACE, object.namespace());
    }

    private void count(ChangeBatch request) {
        count(Burst.Group.ALL, request);
        if (!request.group().equals(Burst.Group.ALL)) count(request.group(), request);
        Burst alone = Burst.of(request.group(), request);
        if (BurstDetector.couldBeBurst(alone))
            keep(largeRequests.computeIfAbsent(request.kind(), unused -> new PriorityQueue<>(BY_WEIGHT)), alone);
    }

    /** Groups beyond the bounds are counted only among all keys. */
    private void count(Burst.Group group, ChangeBatch request) {
        Subject subject = new Subject(request.kind(), group);
        boolean fits = series.size() < SERIES_MAX && group.name().length() <= NAME_CHARS_MAX;
        if (fits || group.equals(Burst.Group.ALL) || series.containsKey(subject)) {
            series.computeIfAbsent(subject, unused -> new BurstDetector(group, burst -> keep(found, burst)))
                    .add(request);
        }
    }

    private static long weight(Burst burst) {
        return Math.max(burst.count(), burst.isWholeNamespace() ? NAMESPACE_WEIGHT_MIN : 0);
    }

    private static void keep(PriorityQueue<Burst> kept, Burst burst) {
        kept.add(burst);
        if (kept.size() > BURSTS_MAX) kept.remove();
    }

    /** Ends the log and lists its largest bursts in order. One over all keys gives way to the same one of a group. */
    public List<Burst> largest(ChangeLog.Extent extent, int countMax) {
        List<Burst> all = end(extent);
        List<Burst> told = found.stream()
                .filter(part -> all.stream()
                        .anyMatch(one -> one.equals(part) || (one.isWholeNamespace() && repeats(part, one))))
                .toList();
        List<Burst> distinct = all.stream()
                .filter(burst -> told.stream().noneMatch(part -> isAllOf(part, burst)))
                .toList();
        return withLargeRequests(distinct).stream()
                .sorted(BY_WEIGHT.reversed())
                .limit(countMax)
                .sorted(Comparator.comparingLong(Burst::revisionBefore))
                .toList();
    }

    private static boolean isAllOf(Burst part, Burst whole) {
        return whole.group().equals(Burst.Group.ALL)
                && !part.group().equals(whole.group())
                && part.kind() == whole.kind()
                && part.first().equals(whole.first())
                && part.last().equals(whole.last())
                && part.count() == whole.count();
    }

    private List<Burst> withLargeRequests(List<Burst> bursts) {
        List<Burst> all = new ArrayList<>(bursts);
        largeRequests.values().stream()
                .flatMap(PriorityQueue::stream)
                .filter(request -> bursts.stream().noneMatch(burst -> burst.holds(request)))
                .forEach(all::add);
        return all;
    }

    /** Ends the log and lists the deleted namespaces, and the large deletions over all keys, by their ends. */
    List<Burst> deletions(ChangeLog.Extent extent) {
        List<Burst> bursts = end(extent).stream()
                .filter(burst -> burst.isWholeNamespace() || burst.group().equals(Burst.Group.ALL))
                .toList();
        return withLargeRequests(bursts).stream()
                .filter(burst -> burst.kind() == ChangeLogEntry.Kind.DELETED)
                .sorted(BY_END)
                .toList();
    }

    /** The last two runs of deletions outside a namespace's, however small. */
    List<Burst> lastDeletions() {
        BurstDetector deletions = series.get(new Subject(ChangeLogEntry.Kind.DELETED, Burst.Group.ALL));
        return deletions == null ? List.of() : deletions.lastRuns();
    }

    private List<Burst> end(ChangeLog.Extent extent) {
        endRevision();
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
