package io.binnacle.archive.catalog;

import io.binnacle.archive.format.ObjectName;
import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Item;
import io.binnacle.base.Check;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Divides a catalog into what stays and what goes. Only what a newer, verified base replaces can go. Immutable. */
public final class Selection {

    /** Younger chunks may belong to an upload in progress. */
    private static final Duration UPLOAD_TIME = Duration.ofHours(1);

    private final Catalog catalog;
    private final Retention retention;
    private final Instant now;
    private final Map<Item, String> kept = new HashMap<>();
    private final List<Item> expired = new ArrayList<>();
    private final List<String> chunks = new ArrayList<>();

    /** Applies the rules. */
    public Selection(Catalog catalog, Retention retention, Instant now) {
        this.catalog = catalog;
        this.retention = retention;
        this.now = now;
        Timeline current = catalog.current();
        if (current == null) return;
        Item proven = newestVerified(current);
        Instant longAgo = now.minus(retention.oldTimelines());
        List<Timeline> timelines = catalog.timelines();
        List<Item> pooled = new ArrayList<>();
        for (int i = 0; i < timelines.size() - 1; i++) {
            Timeline old = timelines.get(i);
            boolean replaced =
                    proven != null && !timelines.get(i + 1).origin().time().isAfter(longAgo);
            if (replaced) {
                pooled.addAll(old.bases());
            } else {
                applyPolicy(old.bases());
            }
            keepChains(old, replaced);
        }
        pooled.addAll(current.bases());
        applyPolicy(pooled);
        keepChains(current, false);
        selectLeftovers(proven, longAgo);
        for (Fact.Pinned pin : catalog.facts(Fact.Pinned.class)) {
            if (!pin.expires().isAfter(now)) continue;
            for (Item item : expired) {
                if (pin.covers(item.name())) kept.putIfAbsent(item, "being read");
            }
        }
        expired.removeIf(kept::containsKey);
        kept.keySet().removeIf(item -> !item.name().base());
    }

    private @Nullable Item newestVerified(Timeline timeline) {
        return timeline.bases().reversed().stream()
                .filter(base -> catalog.verdict(base) != null && sound(base))
                .findFirst()
                .orElse(null);
    }

    private boolean sound(Item base) {
        Fact.Verified verdict = catalog.verdict(base);
        return !catalog.missing(base) && (verdict == null || verdict.passed());
    }

    /** A base that failed verification is kept like any other, but does not take the place of a sound one. */
    private void applyPolicy(List<Item> bases) {
        List<Item> present =
                bases.reversed().stream().filter(base -> !catalog.missing(base)).toList();
        kept.putAll(retention.policy().keep(present, now));
        kept.putAll(retention.policy().keep(present.stream().filter(this::sound).toList(), now));
    }

    private void keepChains(Timeline timeline, boolean replaced) {
        long from = Math.min(
                keepRecent(timeline, retention.window(), true), keepRecent(timeline, retention.deltas(), false));
        List<Item> bases = timeline.bases();
        if (!replaced) {
            Item proven = newestVerified(timeline);
            from = Math.min(from, proven == null ? 0 : proven.last());
            for (Item base : bases.subList(proven == null ? 0 : bases.indexOf(proven), bases.size())) {
                kept.putIfAbsent(base, "no newer base of its timeline is verified");
            }
        }
        for (Item item : timeline.items()) {
            if (item.name().base() || item.last() <= from) expired.add(item);
        }
    }

    /** Keeps the bases that a recent period needs, and returns the revision after which it needs the deltas. */
    private long keepRecent(Timeline timeline, Duration period, boolean everyBase) {
        Instant start = now.minus(period);
        if (period.isZero() || timeline.time().isBefore(start)) return Long.MAX_VALUE;
        Set<Item> afterGaps =
                timeline.spans(this::sound).stream().map(Timeline.Span::from).collect(Collectors.toSet());
        for (Item base : timeline.bases().reversed()) {
            boolean anchor = sound(base) && !base.time().isAfter(start);
            if (anchor || everyBase || afterGaps.contains(base)) kept.putIfAbsent(base, "window");
            if (anchor) return base.last();
        }
        return 0;
    }

    /** Objects of no timeline may be the only trace of one, so they are treated like an old timeline. */
    private void selectLeftovers(@Nullable Item proven, Instant longAgo) {
        applyPolicy(Stream.concat(catalog.strays().stream(), kept.keySet().stream())
                .filter(item -> item.name().base())
                .sorted(Comparator.comparing(Item::time))
                .toList());
        for (Item stray : catalog.strays()) {
            boolean old = stray.time().isBefore(longAgo) && stray.time().isBefore(now.minus(UPLOAD_TIME));
            if (proven != null && old && stray.time().isBefore(proven.time())) {
                expired.add(stray);
            } else {
                kept.putIfAbsent(stray, "may be of another history");
            }
        }
        for (String chunk : catalog.leftChunks()) {
            Instant named = Check.present(ObjectName.ownerOfChunk(chunk)).created();
            if (proven != null && named.plus(UPLOAD_TIME).isBefore(proven.time())) chunks.add(chunk);
        }
    }

    /** The bases that stay, each with the reason. */
    public Map<Item, String> kept() {
        return Collections.unmodifiableMap(kept);
    }

    /** The bases and deltas that go. */
    public List<Item> expired() {
        return Collections.unmodifiableList(expired);
    }

    /** The chunks that abandoned uploads and deleted objects left behind. */
    public List<String> chunks() {
        return Collections.unmodifiableList(chunks);
    }
}
