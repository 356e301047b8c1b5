package io.binnacle.archive.journal;

import io.binnacle.archive.format.ObjectName;
import io.binnacle.base.Bytes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The facts that are in force after some record. Guarded by its {@link Journal}. */
public final class Ledger {

    /** Timelines and restores, in order. */
    private final Set<Fact> history = new LinkedHashSet<>();

    private final Map<ObjectName, Item> bases = new LinkedHashMap<>();
    private final Map<ObjectName, Item> deltas = new LinkedHashMap<>();
    private final Map<Long, Item> lastDeltas = new HashMap<>();
    private final List<Fact.Seen> seen = new ArrayList<>();
    private final Map<Boolean, Fact.Digest> digests = new TreeMap<>();
    private final Map<ObjectName, Fact.Verified> verdicts = new LinkedHashMap<>();
    private final Map<Long, Fact.Pinned> pins = new HashMap<>();
    private final Map<Long, Fact.Pruned> pruned = new LinkedHashMap<>();
    private final List<Fact.Restored> restores = new ArrayList<>();
    private Fact.Configured configured = Fact.Configured.NONE;
    private long timeline;
    private long clusterId;
    private long generation;
    private boolean shrunk;

    Ledger(long generation) {
        this.generation = generation;
    }

    void apply(List<Fact> facts) {
        for (Fact fact : facts) apply(fact);
        if (!shrunk) return;
        shrunk = false;
        lastDeltas.clear();
        deltas.values().forEach(this::advance);
        forgetUnreachable();
    }

    private void apply(Fact fact) {
        switch (fact) {
            case Item item -> add(item);
            case Fact.Seen next -> see(next);
            case Fact.Digest digest -> digests.put(digest.ofBase(), digest);
            case Fact.Began began -> {
                history.add(began);
                enter(began.timeline(), began.clusterId());
            }
            case Fact.Restored restore -> {
                if (history.add(restore)) restores.add(restore);
            }
            case Fact.Configured next -> {
                if (next.serial() >= configured.serial()) configured = next;
                generation++;
            }
            case Fact.Verified verdict -> judge(verdict);
            case Fact.Pinned pin -> {
                if (pin.equals(pin.released())) {
                    pins.remove(pin.id());
                } else {
                    pins.put(pin.id(), pin);
                }
                generation++;
            }
            case Fact.Pruned prune -> {
                if (prune.names().isEmpty()) {
                    pruned.remove(prune.id());
                } else {
                    remove(prune);
                }
            }
        }
    }

    /** A test that stopped short of a failure says nothing about it, and none settles a dispute. */
    private void judge(Fact.Verified verdict) {
        Fact.Verified old = verdicts.get(verdict.base());
        if (old != null && !old.passed() && verdict.passed() && verdict.revision() < old.revision()) return;
        if (old != null && old.disputed() && !verdict.disputed()) return;
        verdicts.remove(verdict.base());
        verdicts.put(verdict.base(), verdict);
        generation++;
    }

    private void enter(long next, long cluster) {
        if (next == timeline && clusterId == 0) clusterId = cluster;
        if (next <= timeline) return;
        timeline = next;
        clusterId = cluster;
        digests.clear();
        generation++;
        if (cluster == 0) return;
        restores.clear();
        // After a loss of records, these can be left of an earlier timeline with the same id.
        seen.removeIf(one -> one.timeline() == next);
    }

    private void add(Item item) {
        enter(item.timeline(), 0);
        holder(item.name()).put(item.name(), item);
        if (!item.name().base()) advance(item);
    }

    private void advance(Item delta) {
        lastDeltas.merge(delta.timeline(), delta, (old, next) -> next.last() > old.last() ? next : old);
    }

    private void see(Fact.Seen next) {
        if (seen.size() > 1 && redundant(seen.get(seen.size() - 2), seen.getLast(), next)) seen.removeLast();
        seen.add(next);
    }

    /** Without news, the last statement at a revision stays only if a silence follows or would then seem to. */
    private static boolean redundant(Fact.Seen before, Fact.Seen last, Fact.Seen next) {
        if (!last.repeats(before) || !next.repeats(last)) return false;
        return next.revision() == last.revision()
                || (before.revision() != last.revision() && !last.silentUntil(next.time()));
    }

    private void remove(Fact.Pruned prune) {
        pruned.put(prune.id(), prune);
        generation++;

        for (ObjectName name : prune.names()) {
            shrunk |= holder(name).remove(name) != null;
            verdicts.remove(name);
        }
    }

    /** Drops the statements that no restore of the remaining objects would use. */
    private void forgetUnreachable() {
        Map<Long, Long> deltasFrom = new HashMap<>();
        for (Item delta : deltas.values()) deltasFrom.merge(delta.timeline(), delta.first() - 1, Math::min);
        Map<Long, NavigableMap<Long, Instant>> taken = new HashMap<>();
        for (Item base : bases.values()) {
            taken.computeIfAbsent(base.timeline(), unused -> new TreeMap<>()).putIfAbsent(base.last(), base.time());
        }
        seen.removeIf(one -> {
            if (one.revision() >= deltasFrom.getOrDefault(one.timeline(), Long.MAX_VALUE)) return false;
            Map.Entry<Long, Instant> base = taken.getOrDefault(one.timeline(), Collections.emptyNavigableMap())
                    .ceilingEntry(one.revision());
            return base == null || one.time().isBefore(base.getValue());
        });
    }

    private Map<ObjectName, Item> holder(ObjectName name) {
        return name.base() ? bases : deltas;
    }

    int size() {
        return bases.size()
                + deltas.size()
                + seen.size()
                + pruned.values().stream()
                        .mapToInt(prune -> prune.names().size())
                        .sum();
    }

    /** The facts, in an order that builds this ledger again. */
    public List<Fact> facts() {
        List<Fact> facts = new ArrayList<>(history);
        if (configured.serial() > 0) facts.add(configured);
        facts.addAll(pruned.values());
        facts.addAll(bases.values());
        facts.addAll(deltas.values());
        facts.addAll(seen);
        facts.addAll(digests.values());
        facts.addAll(verdicts.values());
        facts.addAll(pins.values());
        return facts;
    }

    /** Changes with each pin, verdict, pruning, timeline and setting: all that can overturn a decision. */
    public long generation() {
        return generation;
    }

    public Fact.Configured configured() {
        return configured;
    }

    /** The newest timeline; 0 if there is none. */
    public long timeline() {
        return timeline;
    }

    public @Nullable Item item(ObjectName name) {
        return holder(name).get(name);
    }

    /** Whether the name is recorded, or pruned and about to be deleted. */
    public boolean knows(ObjectName name) {
        return item(name) != null
                || pruned.values().stream().anyMatch(prune -> prune.names().contains(name));
    }

    /** Whether the name is recorded or pinned. */
    public boolean needs(ObjectName name) {
        return item(name) != null || pins.values().stream().anyMatch(pin -> pin.covers(name));
    }

    /** The objects that await deletion, oldest first. */
    public List<Fact.Pruned> pruned() {
        return List.copyOf(pruned.values());
    }

    /** The beginning of a timeline at a revision, with its parent if a restore explains it. */
    public Fact.Began descent(Fact.Began began, long revision) {
        Fact.Restored from = timeline == 0 ? null : Tip.restoreOf(restores, began.clusterId(), revision);
        if (from == null) return began;
        return new Fact.Began(
                began.timeline(), began.clusterId(), from.timeline(), from.revision(), began.reason(), began.time());
    }

    /** Whether a timeline of this journal goes on from that one of a branch. */
    public boolean hasTakenOver(long other) {
        return history.stream().anyMatch(fact -> fact instanceof Fact.Began began && began.isMoveOf(other));
    }

    /** The newest timeline's beginning again, now with its cluster; nothing if that is known already. */
    public List<Fact> claim(long cluster) {
        if (clusterId != 0) return List.of();
        for (Fact fact : history) {
            if (fact instanceof Fact.Began began && began.timeline() == timeline) {
                return List.of(new Fact.Began(
                        timeline, cluster, began.parent(), began.parentRevision(), began.reason(), began.time()));
            }
        }
        return Stream.concat(bases.values().stream(), deltas.values().stream())
                .filter(item -> item.timeline() == timeline)
                .min(Item.BY_REVISION)
                .map(first -> List.<Fact>of(Fact.Began.found(first, cluster)))
                .orElse(List.of());
    }

    /** Whether a timeline that begins at a revision is another cluster's than the newest, or starts below its end. */
    public boolean foreign(Fact.Began began, long revision) {
        Tip tip = tip();
        if (tip == null) return false;
        return (clusterId != 0 && began.clusterId() != 0 && clusterId != began.clusterId()) || revision < tip.end();
    }

    /**
     * Whether a timeline is the newest and can go on after a revision: its last delta's, or a later base's. The cluster
     * counts too, where known, because an emptied store gives a timeline's id to whoever comes first.
     */
    public boolean endsAt(long id, long cluster, long revision) {
        if (id != timeline || (cluster != 0 && clusterId != 0 && cluster != clusterId)) return false;
        Item delta = lastDeltas.get(id);
        if (delta != null && delta.last() >= revision) return delta.last() == revision;
        return bases.values().stream().anyMatch(base -> base.timeline() == id && base.last() == revision);
    }

    /** The end of the newest timeline; null if there is none. */
    public @Nullable Tip tip() {
        if (timeline == 0) return null;
        Item base = bases.values().stream()
                .filter(one -> one.timeline() == timeline)
                .max(Item.BY_REVISION)
                .orElse(null);
        Item delta = lastDeltas.get(timeline);
        Item last = delta != null ? delta : base;
        long revision = last == null ? 0 : last.last();
        long authRevision = 0;
        for (Fact.Seen one : seen) {
            if (one.timeline() == timeline && one.users() instanceof Users.Stored(long stored)) authRevision = stored;
        }
        Fact.Digest digest = digests.values().stream()
                .max(Comparator.comparingLong(Fact.Digest::revision))
                .orElse(new Fact.Digest(false, 0, Bytes.EMPTY));
        return new Tip(
                timeline,
                clusterId,
                revision,
                base,
                delta,
                authRevision,
                digest.revision(),
                digest.blinded(),
                List.copyOf(restores));
    }
}
