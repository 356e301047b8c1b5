package io.binnacle.archive.catalog;

import io.binnacle.archive.format.ObjectName;
import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Item;
import io.binnacle.archive.journal.Users;
import io.binnacle.base.Check;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Divides a catalog into what stays and what goes. Only what a newer, verified base replaces can go. Immutable. */
public final class PruneSelection {

    /** Younger chunks may belong to an upload in progress. */
    private static final Duration UPLOAD_TIME = Duration.ofHours(1);

    /** A longer silence may be a step of the clock that is large enough to matter to the rules for bases. */
    private static final Duration PAUSE_MAX = Duration.ofDays(2);

    private static final Duration DAY = Duration.ofDays(1);

    private final Catalog catalog;
    private final Retention retention;
    private final Recency recency;
    private final Instant now;
    private final Map<Item, String> kept = new HashMap<>();
    private final List<Item> expired = new ArrayList<>();
    private final List<String> chunks = new ArrayList<>();

    /** Applies the rules, except to objects that are named up to {@code inheritedSeconds}. */
    public PruneSelection(Catalog catalog, Retention retention, long inheritedSeconds, Instant clock) {
        this.catalog = catalog;
        this.retention = retention;
        recency = new Recency(catalog, clock.minus(catalog.clockLead()));
        // Further back than the rules keep many backups, what looks like a silence is the work of pruning.
        boolean dayIsKept =
                retention.policy().exponential() || retention.reach().compareTo(DAY) > 0;
        Duration pause = recency.longestSilence(dayIsKept ? DAY : retention.reach());
        now = recency.now().minus(pause.compareTo(PAUSE_MAX) > 0 ? pause : Duration.ZERO);
        Timeline current = catalog.current();
        if (current == null) return;
        boolean settled =
                catalog.ambiguity() == null && catalog.tree().unruled().isEmpty();
        Item proven = settled ? catalog.proven(current) : null;
        Instant longAgo = now.minus(retention.oldTimelines());
        List<Timeline> timelines = catalog.line();
        List<Item> pooled = new ArrayList<>();
        for (int i = 0; i < timelines.size() - 1; i++) {
            Timeline old = timelines.get(i);
            Instant ended = timelines.get(i + 1).origin().time();
            boolean replaced =
                    proven != null && !ended.isAfter(longAgo) && !old.lastSign().isAfter(longAgo);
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
        spare(inheritedSeconds, recency.now());
    }

    /** Takes back from the expired objects those that are inherited or being read. */
    private void spare(long inheritedSeconds, Instant time) {
        List<Fact.Pinned> pins = catalog.facts(Fact.Pinned.class).stream()
                .filter(pin -> pin.expires().isAfter(time))
                .toList();
        for (Item item : expired) {
            if (item.name().seconds() <= inheritedSeconds) kept.putIfAbsent(item, "inherited");
            if (pins.stream().anyMatch(pin -> pin.covers(item.name()))) kept.putIfAbsent(item, "being read");
        }
        expired.removeIf(kept::containsKey);
        kept.keySet().removeIf(item -> !item.name().base());
    }

    /** A base that failed verification is kept like any other, but does not take the place of a sound one. */
    private void applyPolicy(List<Item> bases) {
        List<Item> present =
                bases.reversed().stream().filter(base -> !catalog.missing(base)).toList();
        kept.putAll(retention.policy().keep(present, now));
        kept.putAll(
                retention.policy().keep(present.stream().filter(catalog::sound).toList(), now));
    }

    private void keepChains(Timeline timeline, boolean replaced) {
        long from = Math.min(
                keepRecent(timeline, retention.window(), true), keepRecent(timeline, retention.deltas(), false));
        List<Item> bases = timeline.bases();
        if (!replaced) {
            Item proven = catalog.proven(timeline);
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
        if (period.isZero()) return Long.MAX_VALUE;
        Instant start = recency.start(period);
        if (timeline.time().isBefore(start)) return Long.MAX_VALUE;
        Item anchor = recency.anchor(timeline, start, catalog::sound);
        List<Item> bases = timeline.bases();
        Set<Item> afterGaps =
                timeline.spans(catalog::sound).stream().map(Timeline.Span::from).collect(Collectors.toSet());
        Set<Instant> newUsers = changesOfUsers(timeline);
        // Without bases to move on to, the first one and all its deltas would be needed for ever.
        long stepSeconds = Math.max(1, period.toSeconds() / 2);
        Set<Long> steps = new HashSet<>();
        for (Item base : bases.subList(anchor == null ? 0 : bases.indexOf(anchor), bases.size())) {
            boolean step = catalog.sound(base) && steps.add(base.time().getEpochSecond() / stepSeconds);
            if (step || everyBase || afterGaps.contains(base) || newUsers.contains(base.time())) {
                kept.putIfAbsent(base, "window");
            }
        }
        return anchor == null ? 0 : anchor.last();
    }

    /** When the bases were taken whose users and roles differ from those before. Deltas do not hold them. */
    private static Set<Instant> changesOfUsers(Timeline timeline) {
        Set<Instant> times = new HashSet<>();
        long authRevision = 0;
        for (Fact.Seen seen : timeline.seen()) {
            if (!(seen.users() instanceof Users.Stored(long stored)) || stored == authRevision) continue;
            authRevision = stored;
            times.add(seen.time());
        }
        return times;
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
