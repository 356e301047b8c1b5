package io.binnacle.archive;

import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.catalog.Plan;
import io.binnacle.archive.catalog.Profile;
import io.binnacle.archive.catalog.RestorePlanner;
import io.binnacle.archive.catalog.Target;
import io.binnacle.archive.catalog.Timeline;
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
import io.binnacle.base.Bytes;
import io.binnacle.objects.ObjectStore;
import io.binnacle.objects.StoredObject;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The backups under one prefix of a store. Any number of processes may use it at once: an object is stored first, and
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

    private static final int NAMES_MAX = 600;

    private final ObjectStore store;
    private final Settings settings;
    private final @Nullable Journal journal;
    private final @Nullable Secondary secondary;
    private final ArchiveReader reader;

    /** Takes over the store. Reads nothing yet. */
    public Archive(ObjectStore store, Settings settings) {
        this(store, settings, new Journal(store, Journal.CHECKPOINT_RECORDS), null);
    }

    Archive(ObjectStore store, Settings settings, @Nullable Journal journal, @Nullable Secondary secondary) {
        this.store = store;
        this.settings = settings;
        this.journal = journal;
        this.secondary = secondary;
        reader = new ArchiveReader(store, settings.keys(), secondary);
    }

    /** A read-only archive that goes by names alone, for when the journal is not to be believed. */
    public static Archive withoutJournal(ObjectStore store, Settings settings) {
        return new Archive(store, settings, null, null);
    }

    /** An archive to use in place of both, which reads from the copy, with a warning, what it cannot read here. */
    public Archive backedBy(Archive copy, Consumer<String> warnings) {
        return new Archive(store, settings, journal, new Secondary(copy, warnings));
    }

    /** This archive without its secondary store, for judging what the first one holds. Do not close it. */
    public Archive alone() {
        return new Archive(store, settings, journal, null);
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
                return secondary.archive;
            }
        } catch (IOException failed) {
            throw new IOException(why + ", and the secondary store cannot be read: " + failed.getMessage(), failed);
        }
        if (away != null) throw away;
        return this;
    }

    private boolean hasBackups() throws IOException {
        return (journal != null && tip() != null) || catalog().current() != null;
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
        Journal.State before = journal == null ? Journal.State.EMPTY : journal.audit();
        Queue<StoredObject> listing = new ArrayDeque<>(store.list("v1/", ""));
        listing.addAll(store.list("v2/", ""));
        Journal.State after = journal == null ? before : journal.state();
        return new Catalog(before, listing, after, item -> Upload.exists(store, item));
    }

    /** Whether the newest state can be restored now without the secondary store, and if not, what to do. */
    public ArchiveHealth health() throws IOException {
        return health(catalog());
    }

    public ArchiveHealth health(Catalog catalog) throws IOException {
        return ArchiveHealth.of(this, catalog);
    }

    /** Reads the new records and returns the archive's settings. */
    public Profile profile() throws IOException {
        return journal == null ? Profile.NONE : journal.current(Profile::of);
    }

    /** Records the size of a cluster that continues the newest timeline, and its id if the timeline has none yet. */
    public void recordMembers(long clusterId, int members) throws IOException {
        Tip tip = tip();
        if (tip != null && tip.clusterId() == 0) {
            journal().append(ledger -> ledger.timeline() == tip.timeline() ? ledger.claim(clusterId) : List.of());
        }
        configure(profile -> profile.clusterId() == clusterId ? profile.withMembers(members) : profile);
    }

    /** Vouches for the newest timeline, or lets any cluster begin the next one. */
    public void accept(long timeline) throws IOException {
        adopt();
        long newest = journal().known(Ledger::timeline);
        if (timeline != newest && timeline != newest + 1) {
            throw new SettingsConflict("the newest timeline in " + location() + " is " + newest
                    + "; only that or the next can be accepted");
        }
        configure(profile -> profile.confirming(timeline));
    }

    /** Lets the next object be written with any key, or with none. */
    public void acceptOtherKey() throws IOException {
        adopt();
        configure(profile -> profile.withKey(null));
    }

    /** Changes the settings, provided that a timeline is still the newest. */
    public void configure(long timeline, UnaryOperator<Profile> change) throws IOException {
        journal()
                .append(ledger -> ledger.timeline() == timeline
                        ? change.apply(profile(ledger)).facts()
                        : List.of());
    }

    /** An archive gets its first settings with its first backup. */
    private void configure(UnaryOperator<Profile> change) throws IOException {
        journal()
                .append(ledger -> ledger.timeline() == 0
                        ? List.of()
                        : change.apply(profile(ledger)).facts());
    }

    Profile profile(Ledger ledger) {
        return Profile.of(ledger).inheriting(now());
    }

    /**
     * Reads the new records and checks that this run may write.
     *
     * @throws SettingsConflict if the archive is encrypted, and the run lacks its key
     */
    public void requireKeys() throws IOException {
        requireKeys(profile(), keys());
    }

    void requireKeys(Profile profile, Keyring keys) throws SettingsConflict {
        String id = profile.keyId();
        if (id == null || (id.isEmpty() ? !keys.isEmpty() : keys.has(id))) return;
        throw new SettingsConflict(
                location() + " is encrypted" + (id.isEmpty() ? "" : " with key " + id) + ", but this run has "
                        + (keys.isEmpty() ? "no key" : "only other keys")
                        + ": give that key with --encryption-key-file or --encryption-key-command, or allow the change"
                        + " with: etcdbrctl accept --other-key");
    }

    /** Reads the whole journal, including its spare records, and names what is damaged. */
    public List<String> checkJournal() throws IOException {
        return journal == null ? List.of() : journal.check();
    }

    /**
     * Chooses the objects that restore a target.
     *
     * @param timeline 0 for the newest, or for a time the one that was newest then
     * @param avoid the paths of objects that proved damaged
     * @throws Unrestorable if the target cannot be had
     */
    public Plan plan(Target target, long timeline, Set<String> avoid) throws IOException {
        Catalog catalog = catalog();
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
        Pin pin = new Pin(this, plan, ttl);
        pin.renewIfDue();
        return pin;
    }

    /** Records a test restore. The failure is empty if it passed, and must not quote the cluster's keys or values. */
    public void verified(Plan plan, String failure) throws IOException {
        append(new Fact.Verified(plan.base().name(), plan.revision(), now(), failure));
    }

    /** Records a restore, so that the new cluster's timeline can name its origin. */
    public void restored(Plan plan, long newRevision, long clusterId) throws IOException {
        append(new Fact.Restored(plan.timeline(), plan.revision(), newRevision, clusterId, now()));
    }

    /** Records the objects that have no record but belong to a timeline, so that a writer goes on after them. */
    public void adopt() throws IOException {
        for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
            Catalog catalog = catalog();
            if (journal().append(ledger -> adoptions(catalog, ledger))) return;
        }
        throw journal().busy();
    }

    private static @Nullable List<Fact> adoptions(Catalog catalog, Ledger ledger) {
        List<Item> items = catalog.unrecorded().stream()
                .filter(item -> item.timeline() != 0)
                .toList();
        if (items.isEmpty()) return List.of();
        if (!catalog.holdsFor(ledger) || items.stream().anyMatch(item -> ledger.item(item.name()) != null)) return null;
        List<Fact> facts = new ArrayList<>();
        for (Timeline timeline : catalog.timelines()) {
            if (timeline.id() > ledger.timeline()) facts.add(timeline.origin());
        }
        // Without this, what was accepted for lost timelines would apply to the adopted ones.
        if (ledger.configured().serial() > 0) facts.addAll(Profile.of(ledger).facts());
        facts.addAll(items);
        return Collections.unmodifiableList(facts);
    }

    /** Reads the new records and returns the end of the newest recorded timeline, if there is one. */
    public @Nullable Tip tip() throws IOException {
        return journal().current(Ledger::tip);
    }

    /** Whether the tip was recorded with this digest. */
    public boolean matches(Tip tip, Bytes digest) throws IOException {
        return keys().matches(tip.digest(), digest);
    }

    /** Stores the first base of a new timeline, provided that {@code after} is still the newest (0 for none). */
    public @Nullable Item beginTimeline(long after, long clusterId, String reason, BaseFile base, Observation observed)
            throws IOException {
        return putBase(after + 1, base, observed, ledger -> {
            if (ledger.timeline() != after) return null;
            return List.of(
                    ledger.descent(new Fact.Began(after + 1, clusterId, 0, 0, reason, base.taken()), base.revision()));
        });
    }

    /** Stores a base, provided that its timeline is still the newest. */
    public @Nullable Item putBase(long timeline, BaseFile base, Observation observed) throws IOException {
        return putBase(timeline, base, observed, ledger -> ledger.timeline() == timeline ? List.of() : null);
    }

    private @Nullable Item putBase(long timeline, BaseFile base, Observation observed, Journal.Decision condition)
            throws IOException {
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
        ObjectName name = ObjectName.ofBase(base.revision(), created, settings.codec(), base.isFinal());
        long rawBytes = Files.size(base.file()) + (base.hasTrailer() ? 0 : Sha256.BYTES);
        long nanos = ChronoUnit.NANOS.between(Instant.EPOCH, base.taken());
        Item item = put(
                new Item(timeline, name, 0, rawBytes, null, "", settings.writer(), 0, nanos, nanos),
                out -> BaseStream.pack(base.file(), base.hasTrailer(), settings.codec(), out, base.notes()),
                facts(timeline, base.revision(), base.taken(), observed, true),
                condition);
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
        ObjectName name = ObjectName.ofDelta(delta.first(), delta.last(), now(), settings.codec());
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
        return put(
                draft,
                delta::writeTo,
                facts(timeline, delta.last(), now(), observed, false),
                ledger -> ledger.endsAt(timeline, clusterId, delta.first() - 1) ? List.of() : null);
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
                ofBase ? observed.authRevision() : 0,
                observed.hash());
        if (observed.digest().isEmpty()) return List.of(seen);
        return List.of(seen, new Fact.Digest(ofBase, revision, keys().blind(observed.digest())));
    }

    private @Nullable Item put(Item draft, ObjectStore.Content content, List<Fact> observed, Journal.Decision condition)
            throws IOException {
        Keyring keys = keys();
        // A writer has read the journal for its last delta, so a delta needs no further request.
        requireKeys(draft.name().base() ? profile() : journal().known(Profile::of), keys);
        long generation = journal().known(Ledger::generation);
        Item item = upload(draft, content, keys);
        boolean committed = journal().append(ledger -> {
            if (item.equals(ledger.item(item.name()))) return List.of();
            List<Fact> opening = condition.decide(ledger);
            if (opening == null || ledger.knows(item.name())) return null;
            // While it had no record, the object may have been pruned, deleted and forgotten.
            if (ledger.generation() != generation && !Upload.exists(store, item)) return null;
            Profile profile = profile(ledger, opening, item);
            if (profile == null) return null;
            return Stream.of(opening, profile.facts(), List.<Fact>of(item), observed)
                    .flatMap(List::stream)
                    .toList();
        });
        if (committed) return item;
        // The journal decides, since others may be adopting or reading the object.
        Fact discarded = Fact.Pruned.of(List.of(item.name()));
        if (journal().append(ledger -> ledger.needs(item.name()) ? null : List.of(discarded))) {
            store.delete(item.path());
        }
        return null;
    }

    /** The settings once an object and the facts that open its record count; null if encryption began meanwhile. */
    private @Nullable Profile profile(Ledger ledger, List<Fact> opening, Item item) {
        Profile profile = ledger.timeline() == 0 ? Profile.of(ledger) : profile(ledger);
        if (profile.encrypted() && !item.name().encrypted()) return null;
        for (Fact fact : opening) {
            if (fact instanceof Fact.Began began) {
                profile = profile.beginning(began.timeline(), ledger.foreign(began, item.last()), began.parent() != 0);
            }
        }
        return item.name().encrypted() ? profile.withKey(item.keyId()) : profile;
    }

    private Item upload(Item draft, ObjectStore.Content content, Keyring keys) throws IOException {
        ObjectName wanted = keys.isEmpty() ? draft.name() : draft.name().withEncryption();
        for (int attempt = 0; attempt < NAMES_MAX; attempt++) {
            ObjectName name = wanted.later(attempt);
            if (journal().known(ledger -> ledger.knows(name))) continue;
            Item item = new Upload(store, keys).put(draft, name, content);
            if (item != null) return item;
        }
        throw new IOException(
                "cannot store " + wanted + " in " + location() + ": the name and those after it are taken");
    }

    void append(Fact fact) throws IOException {
        journal().append(unused -> List.of(fact));
    }

    Journal journal() throws IOException {
        if (journal == null) throw new IOException("cannot write to " + location() + " while its journal is ignored");
        return journal;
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
