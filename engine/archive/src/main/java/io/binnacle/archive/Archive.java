package io.binnacle.archive;

import io.binnacle.archive.catalog.Branch;
import io.binnacle.archive.catalog.BranchSettings;
import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.catalog.Plan;
import io.binnacle.archive.catalog.RestorePlanner;
import io.binnacle.archive.catalog.Setting;
import io.binnacle.archive.catalog.Target;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.catalog.TimelineTree;
import io.binnacle.archive.catalog.Unrestorable;
import io.binnacle.archive.format.BaseStream;
import io.binnacle.archive.format.Codec;
import io.binnacle.archive.format.DeltaWriter;
import io.binnacle.archive.format.Keyring;
import io.binnacle.archive.format.ObjectName;
import io.binnacle.archive.format.Sha256;
import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Item;
import io.binnacle.archive.journal.Journal;
import io.binnacle.archive.journal.Ledger;
import io.binnacle.archive.journal.Observation;
import io.binnacle.archive.journal.Tip;
import io.binnacle.archive.journal.Users;
import io.binnacle.archive.journal.Verdict;
import io.binnacle.objects.ObjectStore;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The backups under one prefix of a store. It writes to the trunk and reads the main branch, unless it is told another.
 * Any number of processes may use it at once: an object is stored first, and
 * counts once its record is in the journal. Thread-safe.
 *
 * <p>A write that returns null or false was overtaken by another writer and has removed its object; go on from
 * {@link #tip}. A write that throws may have taken effect; call {@link #adopt} and then {@link #tip}.
 */
public final class Archive implements Closeable {

    /** How new objects are compressed and encrypted, who signs their records, and by which clock. */
    public record Settings(Codec codec, Keyring.Source keys, String writer, InstantSource clock) {

        /** Gzip without encryption, which etcd-backup-restore reads too. */
        public static Settings plain() {
            return new Settings(Codec.GZIP, () -> Keyring.NONE, "", InstantSource.system());
        }
    }

    /** How often a decision is made anew because the journal changed under it. */
    static final int ATTEMPTS_MAX = 16;

    private final ObjectStore store;
    private final Settings settings;
    private final Journals journals;
    private final @Nullable Secondary secondary;
    private final ArchiveReader reader;
    /** The branch that is written to. */
    private final long branch;
    /** Chooses the branch that is read, or leaves that to the archive. */
    private final Function<TimelineTree, @Nullable Branch> choice;

    /** Takes over the store. Reads nothing yet. */
    public Archive(ObjectStore store, Settings settings) {
        this(store, settings, new Journals(store, Journal.CHECKPOINT_RECORDS, false));
    }

    Archive(ObjectStore store, Settings settings, Journals journals) {
        this(store, settings, journals, null, 0, unused -> null);
    }

    private Archive(
            ObjectStore store,
            Settings settings,
            Journals journals,
            @Nullable Secondary secondary,
            long branch,
            Function<TimelineTree, @Nullable Branch> choice) {
        this.store = store;
        this.settings = settings;
        this.journals = journals;
        this.secondary = secondary;
        this.branch = branch;
        this.choice = choice;
        reader = new ArchiveReader(store, settings.keys(), secondary);
    }

    /** A read-only archive that goes by names alone, for when the journal is not to be believed. */
    public static Archive withoutJournal(ObjectStore store, Settings settings) {
        return new Archive(store, settings, new Journals(store, Journal.CHECKPOINT_RECORDS, true));
    }

    /** An archive to use in place of both, which reads from the copy, with a warning, what it cannot read here. */
    public Archive backedBy(Archive copy, Consumer<String> warnings) {
        return new Archive(store, settings, journals, new Secondary(copy, warnings), branch, choice);
    }

    /** This archive without its secondary store, for judging what the first one holds. Do not close it. */
    public Archive alone() {
        return new Archive(store, settings, journals, null, branch, choice);
    }

    /** This archive as the writer of one branch sees it. Do not close it. */
    public Archive at(long number) {
        return new Archive(store, settings, journals, secondary, number, tree -> tree.numbered(number));
    }

    private Archive seenBy(Function<TimelineTree, @Nullable Branch> own) {
        return new Archive(store, settings, journals, secondary, branch, own);
    }

    /** This archive for a reader who has a cluster, whose own branch then counts. Do not close it. */
    public Archive seenBy(long clusterId) {
        return seenBy(tree -> tree.ofCluster(clusterId));
    }

    public long branch() {
        return branch;
    }

    /**
     * The archive to restore from: this one, or the secondary if this one is empty or away. Do not close it.
     *
     * @throws IOException if no store that answers has a backup, and one does not answer
     */
    public Archive source() throws IOException {
        if (secondary == null) return this;
        IOException away = null;
        try {
            if (hasBackups()) return this;
        } catch (IOException failed) {
            away = failed;
        }
        String why = location() + (away == null ? " holds no backup" : " cannot be read (" + away.getMessage() + ")");
        try {
            if (secondary.archive.hasBackups()) {
                secondary.warnings.accept(why + "; using " + secondary.archive.location()
                        + ", which lacks what came after its last update");
                return secondary.archive.seenBy(choice);
            }
        } catch (IOException failed) {
            throw new IOException(why + ", and the secondary store cannot be read: " + failed.getMessage(), failed);
        }
        if (away != null) throw away;
        return this;
    }

    private boolean hasBackups() throws IOException {
        return (!journals.areIgnored() && tip() != null)
                || !catalog().timelines().isEmpty();
    }

    /** Where the archive is, for messages. */
    public String location() {
        return store.location();
    }

    public ArchiveReader reader() {
        return reader;
    }

    public Keyring keys() throws IOException {
        return settings.keys().keys();
    }

    /** Reads the new records and lists all objects. */
    public Catalog catalog() throws IOException {
        TimelineTree tree = journals.readAll(branch);
        return new Catalog(tree, choice.apply(tree));
    }

    /** Whether the newest state can be restored now without the secondary store, and if not, what to do. */
    public ArchiveHealth health() throws IOException {
        return health(catalog());
    }

    public ArchiveHealth health(Catalog catalog) throws IOException {
        return ArchiveHealth.of(this, catalog);
    }

    /** Reads the new records and returns the archive's settings. */
    public BranchSettings branchSettings() throws IOException {
        return journals.areIgnored() ? BranchSettings.NONE : journal().current(BranchSettings::of);
    }

    /** Records the size of a cluster that continues the newest timeline, and its id if the timeline has none yet. */
    public void recordMembers(long clusterId, int members) throws IOException {
        Tip tip = tip();
        if (tip != null && tip.clusterId() == 0) {
            journal().append(ledger -> ledger.timeline() == tip.timeline() ? ledger.claim(clusterId) : List.of());
        }
        if (tip == null) return;
        configure(own -> own.clusterId() == clusterId
                ? own.with(Setting.MEMBERS, (long) members).listing(Setting.ASKING, clusterId, false)
                : own);
    }

    /** Changes the settings, provided that a timeline is still the newest. */
    public void configure(long timeline, UnaryOperator<BranchSettings> change) throws IOException {
        journal()
                .append(ledger -> ledger.timeline() == timeline
                        ? change.apply(branchSettings(ledger)).facts()
                        : List.of());
    }

    /** Changes the settings, also before the first backup. */
    void configure(UnaryOperator<BranchSettings> change) throws IOException {
        journal().append(ledger -> change.apply(branchSettings(ledger)).facts());
    }

    BranchSettings branchSettings(Ledger ledger) {
        return ledger.timeline() == 0
                ? BranchSettings.of(ledger)
                : BranchSettings.of(ledger).inheriting(now());
    }

    /**
     * Reads the new records and checks that this run may write.
     *
     * @throws SettingsConflict if the archive is encrypted, and the run lacks its key
     */
    public void requireKeys() throws IOException {
        requireKeys(branchSettings(), keys());
    }

    void requireKeys(BranchSettings recorded, Keyring keys) throws SettingsConflict {
        String id = recorded.keyId();
        if (id == null || (id.isEmpty() ? !keys.isEmpty() : keys.has(id))) return;
        throw new SettingsConflict(
                location() + " is encrypted" + (id.isEmpty() ? "" : " with key " + id) + ", but this run has "
                        + (keys.isEmpty() ? "no key" : "only other keys")
                        + ": give that key with --encryption-key-file or --encryption-key-command, or allow the change"
                        + " with: etcdbrctl accept --other-key");
    }

    /** Reads the whole journal of a branch, including its spare records, and names what is damaged. */
    public List<String> checkJournal(Branch listed) throws IOException {
        return journals.areIgnored() ? List.of() : journals.of(listed.number()).check();
    }

    /** Chooses the objects that restore a target, while none is known to be damaged. */
    public Plan plan(Target target, long timeline) throws IOException {
        return plan(catalog(), target, timeline, Set.of());
    }

    /**
     * Chooses the objects that restore a target, from a catalog that the caller has just got from this archive.
     *
     * @param timeline 0 for the catalog's current one, or for a time the one that led to it then
     * @param avoid the paths of objects that proved damaged
     * @throws Unrestorable if the target cannot be had
     */
    public Plan plan(Catalog listed, Target target, long timeline, Set<String> avoid) throws IOException {
        Catalog catalog = timeline == 0 ? listed : listed.seenFrom(timeline);
        Predicate<Item> usable = item ->
                (avoid.isEmpty() || !avoid.contains(item.path())) && (!catalog.missing(item) || reader.hasCopy(item));
        Plan plan = new RestorePlanner(catalog, location(), usable, reader::openDelta).plan(target, timeline);
        List<Item> plain =
                plan.items().stream().filter(item -> !item.name().encrypted()).toList();
        if (plain.isEmpty() || keys().isEmpty()) return plan;
        String others = plain.size() > 1 ? " and " + (plain.size() - 1) + " more" : "";
        return plan.withWarning("not encrypted, so not authenticated by the keys: "
                + plain.getFirst().path() + others);
    }

    /**
     * Protects a plan's objects from pruning.
     *
     * @throws Unrestorable if pruning came first
     */
    public Pin pin(Plan plan, Duration ttl) throws IOException {
        Pin pin = new Pin(at(plan.base().name().branch()), plan, ttl);
        pin.renewIfDue();
        return pin;
    }

    /** Records a test restore. The failure is empty if it passed, and must not quote the cluster's keys or values. */
    public void verified(Plan plan, String failure) throws IOException {
        judged(plan, failure.isEmpty() ? new Verdict.Passed() : new Verdict.Failed(failure));
    }

    /** Records any verdict on a plan's objects. */
    public void judged(Plan plan, Verdict verdict) throws IOException {
        at(plan.base().name().branch()).append(new Fact.Verified(plan.base().name(), plan.revision(), now(), verdict));
    }

    /** Records a restore, so that the new cluster's timeline can name its origin. */
    public void restored(Plan plan, long newRevision, long clusterId) throws IOException {
        at(0).append(new Fact.Restored(plan.timeline(), plan.revision(), newRevision, clusterId, now()));
    }

    /**
     * Records the objects that have no record but belong to a timeline, so that a writer goes on after them.
     *
     * @return the catalog after that
     */
    public Catalog adopt() throws IOException {
        return adopt(each -> each.number() == branch);
    }

    /** The same in all branches that pass a test. */
    public Catalog adopt(Predicate<Branch> wanted) throws IOException {
        for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
            Catalog catalog = catalog();
            boolean done = true;
            boolean changed = false;
            for (Branch each : catalog.tree().branches()) {
                if (!wanted.test(each)) continue;
                List<Item> items = each.unrecorded().stream()
                        .filter(item -> item.timeline() != 0)
                        .toList();
                done &= journals.of(each.number()).append(ledger -> adoptions(each, items, ledger));
                changed |= !items.isEmpty();
            }
            if (done) return changed ? catalog() : catalog;
        }
        throw journal().busy();
    }

    private static @Nullable List<Fact> adoptions(Branch listed, List<Item> items, Ledger ledger) {
        if (items.isEmpty()) return List.of();
        if (!listed.holdsFor(ledger) || items.stream().anyMatch(item -> ledger.item(item.name()) != null)) return null;
        List<Fact> facts = new ArrayList<>();
        for (Timeline timeline : listed.timelines()) {
            if (timeline.id() > ledger.timeline()) facts.add(timeline.origin());
        }
        // Without this, what was accepted for lost timelines would apply to the adopted ones.
        if (ledger.configured().serial() > 0)
            facts.addAll(BranchSettings.of(ledger).facts());
        facts.addAll(items);
        return Collections.unmodifiableList(facts);
    }

    /** Reads the new records and returns the end of the newest recorded timeline, if there is one. */
    public @Nullable Tip tip() throws IOException {
        return journal().current(Ledger::tip);
    }

    /** Whether an object is encrypted with a key that this run does not have. */
    public boolean lacksKeyOf(Item item) throws IOException {
        return !item.keyId().isEmpty() && !keys().has(item.keyId());
    }

    /** Whether this branch's cluster is to go on in the trunk, or already does. */
    public boolean isMoving(long timeline) throws IOException {
        return branch != 0
                && journals.of(0)
                        .current(trunk -> BranchSettings.of(trunk).get(Setting.CHOSEN_BRANCH) == branch
                                || trunk.hasTakenOver(timeline));
    }

    /** Stores the first base of a new timeline, provided that what its start was decided on still holds. */
    public @Nullable Item beginTimeline(TimelineStart start, BaseFile base, Observation observed) throws IOException {
        return start.store(at(0), base, observed);
    }

    /** Stores a base, provided that its timeline is still the newest. */
    public @Nullable Item putBase(long timeline, BaseFile base, Observation observed) throws IOException {
        return putBase(timeline, base, observed, new Commit(this, ledger -> ledger.timeline() == timeline));
    }

    @Nullable
    Item putBase(long timeline, BaseFile base, Observation observed, Commit commit) throws IOException {
        // Names order the bases of one revision, so a clock that was set back must not make this one seem older.
        Item newest = journal()
                .known(ledger -> Optional.ofNullable(ledger.tip()))
                .filter(tip -> tip.timeline() == timeline)
                .map(Tip::base)
                .orElse(null);
        Instant created = now();
        if (newest != null
                && newest.last() == base.revision()
                && newest.name().created().isAfter(created)) {
            created = newest.name().created().plusSeconds(1);
        }
        ObjectName name = ObjectName.ofBase(base.revision(), created, settings.codec(), base.isFinal())
                .in(branch);
        long rawBytes = Files.size(base.file()) + (base.hasTrailer() ? 0 : Sha256.BYTES);
        long nanos = ChronoUnit.NANOS.between(Instant.EPOCH, base.taken());
        Item item = commit.put(
                new Item(timeline, name, 0, rawBytes, null, "", settings.writer(), 0, nanos, nanos),
                out -> BaseStream.pack(base.file(), base.hasTrailer(), settings.codec(), out, base.notes()),
                facts(timeline, base.revision(), base.taken(), observed, true));
        if (item != null) journal().leaveDamageBehind();
        return item;
    }

    /** Begins a delta, whose temporary file is in this directory. */
    public DeltaWriter newDelta(Path tempDirectory) throws IOException {
        return new DeltaWriter(tempDirectory, settings.codec());
    }

    /**
     * Stores a delta, provided that it follows the newest timeline's last delta or a base beyond that.
     *
     * @param clusterId whose changes these are, or 0 if unknown
     */
    public @Nullable Item putDelta(long timeline, long clusterId, DeltaWriter delta, Observation observed)
            throws IOException {
        delta.finish();
        ObjectName name = ObjectName.ofDelta(delta.first(), delta.last(), now(), settings.codec())
                .in(branch);
        Item draft = new Item(
                timeline,
                name,
                0,
                delta.rawBytes(),
                null,
                "",
                settings.writer(),
                delta.events(),
                delta.firstNanos(),
                delta.lastNanos());
        return new Commit(this, ledger -> ledger.endsAt(timeline, clusterId, delta.first() - 1))
                .put(draft, delta::writeTo, facts(timeline, delta.last(), now(), observed, false));
    }

    /** Records that nothing has changed since a revision, provided that a delta could follow it. */
    public boolean idle(long timeline, long clusterId, long revision, Observation observed) throws IOException {
        List<Fact> facts = facts(timeline, revision, now(), observed, false);
        return journal().append(ledger -> ledger.endsAt(timeline, clusterId, revision) ? facts : null);
    }

    private List<Fact> facts(long timeline, long revision, Instant time, Observation observed, boolean ofBase)
            throws IOException {
        Fact seen = new Fact.Seen(
                timeline,
                revision,
                time,
                observed.granted(),
                observed.ended(),
                observed.allLeases(),
                observed.compactRevision(),
                Users.of(observed.authRevision(), ofBase),
                observed.hash());
        if (observed.digest().isEmpty()) return List.of(seen);
        return List.of(seen, new Fact.Digest(ofBase, revision, keys().blind(observed.digest())));
    }

    void append(Fact fact) throws IOException {
        journal().append(unused -> List.of(fact));
    }

    Journal journal() throws IOException {
        return journals.of(branch);
    }

    ObjectStore store() {
        return store;
    }

    Instant now() {
        return settings.clock().instant();
    }

    @Override
    public void close() throws IOException {
        try (store) {
            if (secondary != null) secondary.archive.close();
        }
    }
}
