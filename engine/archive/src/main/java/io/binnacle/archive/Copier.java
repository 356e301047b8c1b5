package io.binnacle.archive;

import io.binnacle.archive.catalog.Branch;
import io.binnacle.archive.catalog.BranchSettings;
import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.catalog.Setting;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.catalog.TimelineTree;
import io.binnacle.archive.format.DamagedObject;
import io.binnacle.archive.format.HashedOutput;
import io.binnacle.archive.format.Keyring;
import io.binnacle.archive.format.ObjectName;
import io.binnacle.archive.format.Unpacker;
import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Item;
import io.binnacle.archive.journal.Ledger;
import io.binnacle.archive.journal.Parallel;
import io.binnacle.archive.journal.Tip;
import io.binnacle.base.Check;
import io.binnacle.objects.ObjectStore;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Brings into one archive what it lacks of another, and records it in that archive's own journal. Every object is
 * checked on the way. If the destination has keys, copies are encrypted with its current one; otherwise they keep their
 * bytes. Not thread-safe.
 *
 * @param parallel the number of small objects to copy at a time
 */
public record Copier(Archive from, Archive to, int parallel) {

    /**
     * What a copy did.
     *
     * @param copied the number of new objects
     * @param bytes their size
     * @param present the number of objects that were there already
     * @param damaged why objects that the newest state needs were left out
     * @param passedOver why objects that a newer, verified base replaces were left out
     */
    public record Result(int copied, long bytes, int present, List<String> damaged, List<String> passedOver) {
        private Result plus(Result other) {
            return new Result(
                    copied + other.copied,
                    bytes + other.bytes,
                    present + other.present,
                    Stream.concat(damaged.stream(), other.damaged.stream()).toList(),
                    Stream.concat(passedOver.stream(), other.passedOver.stream())
                            .toList());
        }
    }

    private static final int BATCH_OBJECTS = 256;
    private static final int IN_FLIGHT_BYTES_MAX = 24 << 20;

    /**
     * Copies bases with the deltas that follow them, each branch into the one with its number.
     *
     * @param basesMax how many of the newest bases; negative for all
     * @param notBefore older bases are left out
     */
    public Result copy(int basesMax, Instant notBefore) throws IOException {
        return copy(catalog -> catalog.tree().branches(), basesMax, notBefore);
    }

    /** Copies all of the source's own branch, and of those that it has taken over. */
    public Result copyLine() throws IOException {
        return copy(Catalog::lineBranches, -1, Instant.MIN);
    }

    private Result copy(Function<Catalog, List<Branch>> branches, int basesMax, Instant notBefore) throws IOException {
        Catalog source = from.catalog();
        Result all = new Result(0, 0, 0, List.of(), List.of());
        TimelineTree listed = null; // the destination, for as long as this copy has found nothing to add to it
        for (Branch each : branches.apply(source)) {
            if (basesMax >= 0 && source.tree().hasMoved(each)) continue;
            Catalog branch = only(each);
            List<Item> wanted = select(branch, basesMax, notBefore);
            if (wanted.isEmpty()) continue;
            Archive home = to.at(each.number());
            Catalog whole = catalogOf(home, listed);
            Result result = new Copier(from, home, parallel).copyBranch(branch, wanted, whole);
            listed = result.copied() == 0
                            && Objects.equals(home.tip(), whole.own().tip())
                    ? whole.tree()
                    : null;
            all = all.plus(result);
        }
        return all;
    }

    /** Lists the store, unless an earlier listing still has the end of this branch. */
    private static Catalog catalogOf(Archive home, @Nullable TimelineTree listed) throws IOException {
        Tip tip = home.tip();
        if (tip == null) return home.adopt();
        Branch own = listed == null ? null : listed.numbered(home.branch());
        return listed != null && own != null && tip.equals(own.tip()) ? new Catalog(listed, own) : home.catalog();
    }

    private static Catalog only(Branch branch) {
        return new Catalog(new TimelineTree(List.of(branch)), branch);
    }

    private Result copyBranch(Catalog source, List<Item> wanted, Catalog whole) throws IOException {
        Catalog target = only(whole.own());
        Map<String, Item> there = new HashMap<>();
        for (Item item : target.facts(Item.class)) there.put(item.name().stem(), item);
        List<Item> lacking = lacking(wanted, target);
        // Without keys, encrypted objects keep their bytes.
        if (!to.keys().isEmpty()
                || lacking.stream().anyMatch(item -> !item.name().encrypted())) {
            to.requireKeys();
        }
        Map<Long, Long> ids = beginTimelines(source, whole, there);
        there.values().removeIf(target::missing);
        Map<Item, String> damaged = new ConcurrentHashMap<>();
        List<Item> copies = new ArrayList<>();
        for (int at = 0; at < lacking.size(); at += BATCH_OBJECTS) {
            copies.addAll(copyBatch(lacking.subList(at, Math.min(lacking.size(), at + BATCH_OBJECTS)), ids, damaged));
        }
        for (Item copy : copies) there.put(copy.name().stem(), copy);
        List<Fact> news = news(source, target, ids, there);
        to.journal().append(unused -> news);
        // What the source pruned in the meantime is no loss.
        if (!damaged.isEmpty()) {
            damaged.keySet().retainAll(new HashSet<>(from.catalog().items()));
        }
        return new Result(
                copies.size(),
                copies.stream().mapToLong(Item::storedBytes).sum(),
                wanted.size() - lacking.size(),
                reasons(damaged, source.superseded().negate()),
                reasons(damaged, source.superseded()));
    }

    private static List<String> reasons(Map<Item, String> damaged, Predicate<Item> wanted) {
        return damaged.entrySet().stream()
                .filter(one -> wanted.test(one.getKey()))
                .map(Map.Entry::getValue)
                .sorted()
                .toList();
    }

    private static List<Item> select(Catalog source, int basesMax, Instant notBefore) {
        boolean all = basesMax < 0 && notBefore.equals(Instant.MIN);
        long left = basesMax < 0 ? Long.MAX_VALUE : basesMax;
        List<Item> wanted = new ArrayList<>();
        for (Timeline timeline : source.timelines().reversed()) {
            List<Item> bases = timeline.bases().reversed().stream()
                    .filter(base -> !base.time().isBefore(notBefore))
                    .limit(left)
                    .toList();
            left -= bases.size();
            wanted.addAll(bases);
            if (all || !bases.isEmpty()) {
                wanted.addAll(timeline.deltasAfter(all ? 0 : bases.getLast().last()));
            }
        }
        wanted.sort(Comparator.comparingLong(Item::timeline).thenComparing(Item.BY_REVISION));
        return wanted;
    }

    private static List<Item> lacking(List<Item> wanted, Catalog target) {
        Set<String> taken = new HashSet<>();
        for (Item item : target.facts(Item.class)) {
            if (!target.missing(item)) taken.add(item.name().stem());
        }
        for (Fact.Pruned pruned : target.facts(Fact.Pruned.class)) {
            pruned.names().forEach(name -> taken.add(name.stem()));
        }
        List<Item> lacking = new ArrayList<>();
        for (Item item : wanted) {
            if (taken.add(item.name().stem())) lacking.add(item);
        }
        return lacking;
    }

    /** Maps every timeline of the source, wanted or not, so that a later copy of older ones keeps their order. */
    private Map<Long, Long> beginTimelines(Catalog source, Catalog whole, Map<String, Item> there) throws IOException {
        List<Fact.Began> origins = whole.own().facts(Fact.Began.class);
        long newest = LongStream.concat(
                        origins.stream().mapToLong(Fact.Began::timeline),
                        there.values().stream().mapToLong(Item::timeline))
                .reduce(0, Math::max);
        long next = newest;
        Map<Long, Long> ids = new HashMap<>();
        Map<Long, Fact.Began> begun = new HashMap<>();
        for (Timeline timeline : source.timelines()) {
            Fact.Began origin = timeline.origin();
            Stream<Long> byObject = timeline.items().stream()
                    .map(item -> there.get(item.name().stem()))
                    .filter(Objects::nonNull)
                    .map(Item::timeline);
            Stream<Long> byOrigin = origins.stream()
                    .filter(one -> one.time().equals(origin.time()) && one.clusterId() == origin.clusterId())
                    .map(Fact.Began::timeline);
            Long id = Stream.concat(byObject, byOrigin)
                    .filter(one -> !ids.containsValue(one))
                    .findFirst()
                    .orElse(null);
            if (id == null) {
                next = Math.max(next + 1, timeline.id());
                if (whole.tree().holderOf(next) != null) next = whole.tree().lastNumber() + 1; // another branch's
                id = next;
                begun.put(
                        timeline.id(),
                        new Fact.Began(
                                id,
                                origin.clusterId(),
                                source.tree().holderOf(origin.parent()) == null
                                        ? origin.parent()
                                        : ids.getOrDefault(origin.parent(), 0L),
                                origin.parentRevision(),
                                origin.reason(),
                                origin.time()));
            }
            ids.put(timeline.id(), id);
        }
        if (!to.journal().append(ledger -> ledger.timeline() == newest ? opening(source, begun, ids, ledger) : null)) {
            throw to.journal().busy();
        }
        return ids;
    }

    /** The new timelines, and the settings that go with them. A stranger in the source is one in the copy too. */
    private List<Fact> opening(Catalog source, Map<Long, Fact.Began> begun, Map<Long, Long> ids, Ledger ledger) {
        BranchSettings theirs = source.settings();
        BranchSettings settings = to.branchSettings(ledger);
        if (ledger.timeline() == 0) {
            settings =
                    like(theirs.inheriting(to.now()), settings.keeping(theirs.retention()), Setting.INHERITED_SECONDS);
        }
        List<Fact> facts = new ArrayList<>();
        long newest = ledger.timeline();
        for (Timeline timeline : source.timelines()) {
            Fact.Began began = begun.get(timeline.id());
            if (began == null) continue;
            boolean foreign = timeline.id() == theirs.get(Setting.STRANGER);
            if (timeline.id() == source.timelines().getFirst().id()) {
                long revision = timeline.items().getFirst().last();
                began = ledger.descent(began, revision);
                foreign |= ledger.foreign(began, revision);
            }
            newest = began.timeline();
            settings = settings.beginning(
                    newest, foreign, began.parent() != 0 || theirs.get(Setting.ACCEPTED) >= timeline.id());
            facts.add(began);
        }
        long current = source.timelines().getLast().id();
        if (Check.present(ids.get(current)) == newest) {
            if (theirs.get(Setting.MEMBERS) > 0) settings = like(theirs, settings, Setting.MEMBERS);
            if (theirs.get(Setting.STRANGER) == 0 && theirs.get(Setting.ACCEPTED) == current)
                settings = settings.accepting(newest);
            if (current == newest) settings = mirror(theirs, settings);
        }
        facts.addAll(settings.facts());
        return facts;
    }

    /** Takes over all that tells whose a store is, which a copy with the same numbers can. */
    private static BranchSettings mirror(BranchSettings source, BranchSettings copy) {
        List<Setting<?>> taken = new ArrayList<>(List.of(Setting.APPROVAL, Setting.HEIR, Setting.REFUSED));
        if (source.get(Setting.CHOSEN) != 0) taken.addAll(TimelineStart.NAMING);
        if (source.get(Setting.STRANGER) != 0) taken.add(Setting.STRANGER);
        BranchSettings next = copy;
        for (Setting<?> each : taken) next = like(source, next, each);
        return next;
    }

    private static <T> BranchSettings like(BranchSettings source, BranchSettings copy, Setting<T> setting) {
        return copy.with(setting, source.get(setting));
    }

    private List<Item> copyBatch(List<Item> batch, Map<Long, Long> ids, Map<Item, String> damaged) throws IOException {
        long generation = to.journal().known(Ledger::generation);
        List<Item> copies = Collections.synchronizedList(new ArrayList<>());
        Parallel.Task<Item> copying = item -> {
            try {
                copies.add(copyObject(item).in(Check.present(ids.get(item.timeline()))));
            } catch (DamagedObject flaw) {
                damaged.put(item, flaw.getMessage());
            }
        };
        // A store may hold whole parts of an upload in memory, so large objects go one at a time.
        Map<Boolean, List<Item>> large = batch.stream()
                .collect(Collectors.partitioningBy(item -> item.storedBytes() > IN_FLIGHT_BYTES_MAX / parallel));
        Parallel.each(Check.present(large.get(true)), 1, copying);
        Parallel.each(Check.present(large.get(false)), parallel, copying);
        copies.sort(Item.BY_REVISION);
        boolean recorded = to.journal().append(ledger -> {
            for (Item copy : copies) {
                boolean pruned = ledger.item(copy.name()) == null && ledger.knows(copy.name());
                if (pruned || (ledger.generation() != generation && !Upload.exists(to.store(), copy))) return null;
            }
            BranchSettings settings = to.branchSettings(ledger);
            for (Item copy : copies) {
                if (!copy.keyId().isEmpty()) settings = settings.withKey(copy.keyId());
            }
            return Stream.concat(settings.facts().stream(), copies.stream()).toList();
        });
        if (!recorded) throw to.journal().busy();
        return copies;
    }

    private Item copyObject(Item item) throws IOException {
        // The copy's record will vouch for bytes that no record vouches for yet.
        if (item.sha256() == null) from.reader().check(item);
        Keyring keys = to.keys();
        ObjectName name =
                keys.isEmpty() ? item.name().copied() : item.name().copied().withEncryption();
        ObjectStore.Content content = out -> {
            try (Unpacker in = from.reader().open(item)) {
                (keys.isEmpty() ? in : in.decrypt(from::keys)).transferTo(out);
            }
        };
        try {
            Item copy = new Upload(to.store(), keys).put(item, name, content);
            return copy != null ? copy : resume(item, name, content, keys);
        } catch (Upload.NotKept lost) {
            if (!to.journal().current(ledger -> ledger.knows(name))) to.store().delete(name.path());
            throw lost;
        }
    }

    /** Takes over the object of an interrupted copy, if it has the same content. */
    private Item resume(Item item, ObjectName name, ObjectStore.Content content, Keyring keys) throws IOException {
        HashedOutput wanted = new HashedOutput(OutputStream.nullOutputStream());
        content.writeTo(wanted);
        HashedOutput found = new HashedOutput(OutputStream.nullOutputStream());
        HashedOutput stored = new HashedOutput(OutputStream.nullOutputStream());
        Item existing = Item.listed(name, 0);
        String advice = "another object has its name in " + to.location() + "; delete that one and copy again";
        try (Unpacker in = to.reader().open(existing)) {
            (keys.isEmpty() ? in : in.decrypt(keys::current)).transferTo(found);
        } catch (DamagedObject flaw) {
            throw new DamagedObject(name.path(), advice, flaw);
        }
        if (!found.finish().equals(wanted.finish())) throw new DamagedObject(name.path(), advice, null);
        try (Unpacker in = to.reader().open(existing)) {
            in.transferTo(stored);
        }
        return item.storedAs(name, stored.bytes(), stored.finish(), keys.isEmpty() ? item.keyId() : keys.currentId());
    }

    /** What the source knows about the copied objects and the destination does not. */
    private static List<Fact> news(Catalog source, Catalog target, Map<Long, Long> ids, Map<String, Item> there) {
        Set<Fact> news = new LinkedHashSet<>();
        for (Timeline timeline : source.timelines()) {
            long id = Check.present(ids.get(timeline.id()));
            Item oldest = timeline.bases().stream()
                    .filter(base -> there.containsKey(base.name().stem()))
                    .findFirst()
                    .orElse(null);
            for (Fact.Seen seen : timeline.seen()) {
                if (oldest != null && !seen.precedes(oldest)) news.add(seen.in(id));
            }
        }
        for (Fact.Verified verdict : source.facts(Fact.Verified.class)) {
            Item copy = there.get(verdict.base().stem());
            // A verdict on the copy itself counts for more, and an adopted object was never compared with the source.
            if (copy == null || copy.sha256() == null || target.verdict(copy) != null) continue;
            news.add(new Fact.Verified(copy.name(), verdict.revision(), verdict.time(), verdict.verdict()));
        }
        for (Fact.Restored restore : source.restores()) {
            news.add(new Fact.Restored(
                    ids.getOrDefault(restore.timeline(), restore.timeline()),
                    restore.revision(),
                    restore.newRevision(),
                    restore.clusterId(),
                    restore.time()));
        }
        target.facts(Fact.class).forEach(news::remove);
        return List.copyOf(news);
    }
}
