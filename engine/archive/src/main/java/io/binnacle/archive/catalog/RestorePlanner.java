package io.binnacle.archive.catalog;

import io.binnacle.archive.format.Change;
import io.binnacle.archive.format.DeltaReader;
import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Item;
import io.binnacle.archive.journal.LiveHash;
import io.binnacle.base.text.GoQuote;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Chooses the objects for a target, or explains why there are none. Makes one plan. */
public final class RestorePlanner {

    /** Opens the delta that a time falls into. */
    @FunctionalInterface
    public interface Deltas {
        /** A reader for the caller to close. */
        DeltaReader open(Item delta) throws IOException;
    }

    private static final int NAMED_MAX = 5;

    /** A lease's TTL may be recorded some time after its first key. */
    private static final int LATE_RECORDS_MAX = 32;

    /** A delta may be dated a little later than a base that follows it. */
    private static final Duration CATCH_UP_MAX = Duration.ofMinutes(1);

    private final Catalog catalog;
    private final String location;
    private final Predicate<Item> usable;
    private final Deltas deltas;
    private final List<String> warnings;

    /** Takes the archive's location for messages, and which objects can be read. */
    public RestorePlanner(Catalog catalog, String location, Predicate<Item> usable, Deltas deltas) {
        this.catalog = catalog;
        this.location = location;
        this.usable = usable;
        this.deltas = deltas;
        warnings = new ArrayList<>(catalog.problems());
    }

    /**
     * Makes the plan.
     *
     * @param id the timeline; 0 for the catalog's current one, or for a time the one that led to it then
     * @throws Unrestorable if the target cannot be had
     */
    public Plan plan(Target target, long id) throws IOException {
        Timeline current = catalog.current();
        if (current == null && (id == 0 || catalog.timelines().isEmpty())) {
            String problems = warnings.isEmpty() ? "" : ": " + String.join("; ", warnings);
            boolean untouched =
                    warnings.isEmpty() && catalog.facts(Fact.Began.class).isEmpty();
            throw new Unrestorable("there is no backup in " + location + problems, untouched);
        }
        Timeline timeline = id == 0 ? current : catalog.timeline(id);
        if (timeline == null) throw refusal("there is no timeline " + id);
        Ambiguity ambiguity = id == 0 ? catalog.ambiguity() : null;
        if (ambiguity != null && !(target instanceof Target.Base)) {
            if (ambiguity.certain()) throw new Unrestorable(ambiguity.toString(), false);
            warnings.add(ambiguity.toString());
        }
        long accepted = catalog.tree().awaited();
        if (id == 0 && accepted != 0) {
            warnings.add("cluster %x is accepted, but has no backup yet".formatted(accepted));
        }
        return switch (target) {
            case Target.Latest() -> latest(timeline);
            case Target.Revision(long revision) ->
                reach(id == 0 ? holder(timeline, revision) : ancestor(timeline, revision), revision, Instant.MAX);
            case Target.Time(Instant time) -> {
                Timeline then = id == 0 ? catalog.timelineAt(time) : timeline;
                yield reach(then, revisionAt(then, time), time);
            }
            case Target.Base(String path) -> baseAlone(path);
        };
    }

    private Plan latest(Timeline timeline) throws Unrestorable {
        catalog.strays().stream()
                .filter(stray -> stray.last() > timeline.last()
                        && !stray.time().isBefore(timeline.origin().time()))
                .limit(NAMED_MAX)
                .forEach(stray ->
                        warnings.add(stray.path() + " is not used: it has no record and may be of another history"));
        // A copy may know of revisions whose objects never arrived.
        long seen = timeline.seen().isEmpty() ? 0 : timeline.seen().getLast().revision();
        if (seen > timeline.last()) {
            throw refusal("the objects for revisions " + (timeline.last() + 1) + "-" + seen + " are missing");
        }
        return reach(timeline, timeline.last(), Instant.MAX);
    }

    private Plan baseAlone(String path) throws Unrestorable {
        Item base = catalog.find(path);
        if (base == null || !base.name().base()) throw refusal("there is no base named " + GoQuote.quote(path));
        if (!usable.test(base)) throw refusal(base.path() + " is missing or damaged");
        Timeline timeline = catalog.timeline(base.timeline());
        return assemble(timeline == null ? List.of() : timeline.seen(), base, List.of(), base.last(), base.time());
    }

    /** The timeline for a revision that was named alone. The number may have been noted before a restore. */
    private Timeline holder(Timeline current, long revision) throws Unrestorable {
        Map<Long, Timeline> histories = new TreeMap<>();
        for (Timeline timeline : predecessors(current)) {
            if (timeline.holds(revision)) histories.put(author(timeline, revision), ancestor(timeline, revision));
        }
        if (histories.size() > 1) {
            throw new Unrestorable(
                    "revision " + revision + " names different states in "
                            + histories.values().stream()
                                    .map(Timeline::describe)
                                    .collect(Collectors.joining(" and "))
                            + "; choose one with --timeline",
                    false);
        }
        if (histories.isEmpty() || histories.containsKey(author(current, revision))) return ancestor(current, revision);
        Timeline earlier = histories.values().iterator().next();
        warnings.add("revision " + revision + " is taken from timeline " + earlier.id() + ", since timeline "
                + current.id() + " does not hold it");
        return earlier;
    }

    /** The timelines of the catalog's line, and those that the current one descends from. */
    private List<Timeline> predecessors(Timeline current) {
        List<Timeline> all = new ArrayList<>(catalog.line());
        for (Timeline at = parent(current); at != null; at = parent(at)) all.addFirst(at);
        return all;
    }

    /** The number of the timeline that made a revision which another has inherited. */
    private long author(Timeline timeline, long revision) {
        Timeline parent = parent(timeline);
        return parent != null && revision <= timeline.origin().parentRevision()
                ? author(parent, revision)
                : timeline.id();
    }

    private @Nullable Timeline parent(Timeline timeline) {
        long parent = timeline.origin().parent();
        return parent < timeline.id() ? catalog.timeline(parent) : null;
    }

    /** The revisions before a restore are those of the timeline that was restored. */
    private Timeline ancestor(Timeline timeline, long revision) {
        Timeline parent = parent(timeline);
        boolean inherited = revision <= timeline.origin().parentRevision()
                && timeline.bases().stream().noneMatch(base -> base.last() <= revision);
        return parent != null && inherited ? ancestor(parent, revision) : timeline;
    }

    private long revisionAt(Timeline timeline, Instant time) throws IOException {
        List<Item> items = timeline.items();
        long revision = 0;
        Instant known = Instant.MIN;
        for (Item item : items) {
            // A time from a name has lost its fraction.
            boolean rounded = !item.name().base() && item.events() == 0;
            if (item.time().plusSeconds(rounded ? 1 : 0).isAfter(time)) continue;
            revision = item.last();
            known = item.time();
        }
        if (revision == 0) {
            throw refusal("the backups of timeline " + timeline.id() + " begin at "
                    + items.getFirst().time() + ", after " + time);
        }
        warnOfStep(items, revision, time);
        for (Item delta : timeline.deltasAfter(revision)) {
            if (delta.first() > revision + 1) continue;
            if (delta.events() > 0 && delta.firstTime().isAfter(time)) {
                warnOfSilence(timeline, revision, delta, time);
                return revision;
            }
            if (!usable.test(delta)) {
                throw refusal(time + " falls into " + delta.path() + ", which is missing or damaged");
            }
            revision = Math.max(revision, lastRevisionBy(delta, time));
            if (revision < delta.last()) return revision;
            known = delta.time();
        }
        for (Fact.Seen seen : timeline.seen()) {
            if (seen.revision() == revision && seen.time().isAfter(known)) known = seen.time();
        }
        if (time.isAfter(known)) {
            String end = "revision " + revision + " at " + known;
            if (revision < timeline.last()) throw refusal(time + " falls into a gap after " + end);
            warnings.add("timeline " + timeline.id() + " ends with " + end + ", before " + time);
        }
        return revision;
    }

    private void warnOfStep(List<Item> items, long revision, Instant time) {
        items.stream()
                .filter(item -> item.last() < revision && item.time().isAfter(time.plus(CATCH_UP_MAX)))
                .findFirst()
                .ifPresent(item -> warnings.add("the writer's clock has stepped: revision " + item.last() + " is dated "
                        + item.time() + ", so check that revision " + revision + " is the one you mean"));
    }

    /** Changes are dated when a writer receives them, so those made while none ran seem later than they were. */
    private void warnOfSilence(Timeline timeline, long revision, Item next, Instant time) {
        timeline.seen().stream()
                .filter(seen -> seen.revision() == revision)
                .max(Comparator.comparing(Fact.Seen::time))
                .filter(last -> last.time().isBefore(time) && last.silentUntil(next.firstTime()))
                .ifPresent(last -> warnings.add("nothing was recorded from " + last.time() + " to " + next.firstTime()
                        + "; if no writer ran then, revisions from " + (revision + 1) + " on may be older than "
                        + time));
    }

    /** Reads to the end, because only then are the times known to be undamaged. */
    private long lastRevisionBy(Item delta, Instant time) throws IOException {
        long last = delta.last();
        try (DeltaReader reader = deltas.open(delta)) {
            for (Change change; (change = reader.next()) != null; ) {
                if (Instant.EPOCH.plusNanos(change.timeNanos()).isAfter(time)) {
                    last = Math.min(last, change.revision() - 1);
                }
            }
        }
        return last;
    }

    private Plan reach(Timeline timeline, long revision, Instant until) throws Unrestorable {
        String cannot = "cannot restore revision " + revision + " of timeline " + timeline.id() + ": ";
        if (revision < 1) throw refusal(cannot + "revisions begin at 1");
        if (revision > timeline.last()) throw refusal(cannot + "its backups end at revision " + timeline.last());
        Item base = null;
        for (Item candidate : timeline.bases().reversed()) {
            if (candidate.last() > revision) continue;
            if (!usable.test(candidate)) {
                warnings.add("passing over " + candidate.path() + "; users and roles may be older than the target");
                continue;
            }
            base = candidate;
            if (!base.time().isAfter(until)) break;
        }
        long reached = 0;
        if (base != null) {
            List<Item> chain = chain(timeline, base.last(), revision);
            reached = chain.isEmpty() ? base.last() : chain.getLast().last();
            if (reached >= revision) return assemble(timeline.seen(), base, chain, revision, until);
        }
        String gap = gap(timeline, reached, revision);
        Item later = timeline.bases().stream()
                .filter(one -> one.last() > revision && usable.test(one))
                .findFirst()
                .orElse(null);
        if (later == null || timeline.compactedBy(later.time()) > revision) throw refusal(cannot + gap);
        warnings.add(gap + "; using the history inside " + later.path() + ", with its users and leases");
        return assemble(List.of(), later, List.of(), revision, until);
    }

    /** The fewest deltas that lead from one revision as far towards another as possible. */
    private List<Item> chain(Timeline timeline, long from, long to) {
        List<Item> byFirst = timeline.deltasAfter(from).stream()
                .filter(usable)
                .sorted(Comparator.comparingLong(Item::first))
                .toList();
        List<Item> chain = new ArrayList<>();
        int next = 0;
        for (long reached = from; reached < to; ) {
            Item best = null;
            for (; next < byFirst.size() && byFirst.get(next).first() <= reached + 1; next++) {
                if (best == null || better(byFirst.get(next), best)) best = byFirst.get(next);
            }
            if (best == null || best.last() <= reached) break;
            chain.add(best);
            reached = best.last();
        }
        return chain;
    }

    private static boolean better(Item delta, Item other) {
        return delta.last() == other.last() ? other.sha256() == null : delta.last() > other.last();
    }

    private String gap(Timeline timeline, long reached, long revision) {
        long end = timeline.deltasAfter(reached).stream()
                .filter(usable)
                .mapToLong(Timeline::start)
                .reduce(revision, Math::min);
        String gap = reached == 0
                ? "no usable base precedes it"
                : "no usable delta holds revisions " + (reached + 1) + "-" + end;
        List<String> culprits = timeline.items().stream()
                .filter(item -> item.last() > reached && Timeline.start(item) <= revision && !usable.test(item))
                .limit(NAMED_MAX)
                .map(Item::path)
                .toList();
        return culprits.isEmpty() ? gap : gap + " (missing or damaged: " + String.join(", ", culprits) + ")";
    }

    private Plan assemble(List<Fact.Seen> all, Item base, List<Item> chain, long revision, Instant until) {
        Fact.Verified verdict = catalog.verdict(base);
        if (verdict != null && !verdict.passed()) {
            warnings.add("the last verification from " + base.path() + " failed: " + verdict.failure());
        }
        Item end = chain.isEmpty() ? base : chain.getLast();
        List<Fact.Seen> upToTarget = new ArrayList<>();
        List<Fact.Seen> later = new ArrayList<>();
        Set<LiveHash> hashes = new LinkedHashSet<>();
        long compactRevision = 0;
        for (Fact.Seen seen : all) {
            LiveHash hash = seen.hash();
            if (seen.precedes(base)) continue;
            if (hash != null && hash.revision() >= base.last() && hash.revision() <= revision) hashes.add(hash);
            if (seen.revision() <= revision && !seen.time().isAfter(until)) {
                upToTarget.add(seen);
                if (seen.compactRevision() <= revision) {
                    compactRevision = Math.max(compactRevision, seen.compactRevision());
                }
            } else if (later.size() < LATE_RECORDS_MAX) {
                later.add(seen);
            }
        }
        if (Fact.Seen.oweUsers(upToTarget)) {
            warnings.add("users or roles had changed since " + base.path() + ", and are restored as they were then");
        }
        Instant time = end.time().isAfter(until) ? until : end.time();
        return new Plan(
                base.timeline(),
                base,
                List.copyOf(chain),
                revision,
                time,
                Plan.Leases.of(upToTarget, later),
                compactRevision,
                List.copyOf(hashes),
                List.copyOf(warnings));
    }

    private Unrestorable refusal(String reason) {
        List<String> offers = new ArrayList<>();
        for (Timeline timeline : catalog.timelines().reversed()) {
            List<Timeline.Span> spans = timeline.spans(usable);
            if (spans.isEmpty() || offers.size() == NAMED_MAX) continue;
            int skipped = Math.max(0, spans.size() - NAMED_MAX);
            String shown =
                    spans.stream().skip(skipped).map(Timeline.Span::toString).collect(Collectors.joining(", "));
            offers.add("revisions " + shown + (skipped > 0 ? " and older ones" : "") + " of timeline " + timeline.id());
            List<Timeline.Rewind> rewinds = timeline.rewinds(usable);
            if (!rewinds.isEmpty()) {
                offers.add(offers.removeLast() + " (and " + rewinds.getLast() + " by revision only)");
            }
        }
        return new Unrestorable(
                reason + "; restorable: " + (offers.isEmpty() ? "nothing" : String.join("; ", offers)), false);
    }
}
