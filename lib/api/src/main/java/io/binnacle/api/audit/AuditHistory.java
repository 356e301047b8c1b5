package io.binnacle.api.audit;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** What the audit logs know of one Raft log: the changes of a key, and the entries that they account for. */
public final class AuditHistory {
    /** The entries above {@code after} up to {@code last}, and the times of the first lines at both ends. */
    public record Span(long after, Instant began, long last, Instant ended) {}

    private record Entry(long index, String request) {}

    private static final Comparator<Span> LOWER_FIRST =
            Comparator.comparingLong(Span::after).thenComparing(Span::began);
    private static final Comparator<Span> UPPER_FIRST =
            Comparator.comparingLong(Span::last).reversed().thenComparing(Span::ended);

    private final Map<Entry, KeyChange> changes = new HashMap<>();

    /** By their start; no two touch. */
    private final TreeMap<Long, Span> spans = new TreeMap<>();

    private final Set<String> skipped = new TreeSet<>();
    private @Nullable Instant knownUpTo;
    private boolean diverged;

    AuditHistory() {}

    void add(KeyChange change) {
        changes.merge(new Entry(change.index(), change.request()), change, KeyChange::or);
    }

    void add(Span span) {
        Span joined = span;
        for (var next = spans.floorEntry(span.last());
                next != null && next.getValue().last() >= span.after();
                next = spans.floorEntry(span.last())) {
            Span other = next.getValue();
            spans.remove(other.after());
            Span lower = LOWER_FIRST.compare(other, joined) < 0 ? other : joined;
            Span upper = UPPER_FIRST.compare(other, joined) < 0 ? other : joined;
            joined = new Span(lower.after(), lower.began(), upper.last(), upper.ended());
        }
        spans.put(joined.after(), joined);
        // What happened before a member joined by a snapshot lies beyond its log, and is no gap in it.
        if (spans.size() > 1 && spans.firstEntry().getValue().last() == 0) spans.pollFirstEntry();
    }

    void add(AuditHistory other) {
        other.changes.values().forEach(this::add);
        other.spans.values().forEach(this::add);
        skip(other.skipped);
        knowUpTo(other.knownUpTo);
        diverged |= other.diverged;
    }

    void diverge() {
        diverged = true;
    }

    /** Whether a standby has found that its cluster had other entries. Any change may then be undone or missing. */
    public boolean hasDiverged() {
        return diverged;
    }

    void knowUpTo(@Nullable Instant time) {
        if (time != null && (knownUpTo == null || time.isAfter(knownUpTo))) knownUpTo = time;
    }

    void skip(Collection<String> users) {
        skipped.addAll(users);
    }

    /** Each change once, oldest first. */
    public List<KeyChange> changes() {
        return changes.values().stream()
                .sorted(Comparator.comparingLong(KeyChange::index))
                .toList();
    }

    /** From the first entry that is accounted for to the last. Nothing is known beyond it. */
    public Span extent() {
        Span first = spans.firstEntry().getValue();
        Span last = spans.lastEntry().getValue();
        return new Span(first.after(), first.began(), last.last(), last.ended());
    }

    /** No change that was acknowledged before this time lies above the extent. Null if no line vouches for a time. */
    public @Nullable Instant knownUpTo() {
        return diverged ? null : knownUpTo;
    }

    /** The entries within the extent that no line accounts for; all of them if the history has diverged. */
    public List<Span> gaps() {
        if (diverged) return List.of(extent());
        List<Span> gaps = new ArrayList<>();
        Span before = null;
        for (Span span : spans.values()) {
            if (before != null)
                gaps.add(new Span(
                        /* after= */ before.last(),
                        /* began= */ before.ended(),
                        /* last= */ span.after(),
                        /* ended= */ span.began()));
            before = span;
        }
        return List.copyOf(gaps);
    }

    /** The users whose changes some of the members left out. */
    public List<String> skipped() {
        return List.copyOf(skipped);
    }
}
