package io.binnacle.console.source;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.Archive;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.history.Times;
import io.binnacle.base.Bytes;
import io.binnacle.base.Threads;
import io.binnacle.console.source.ProgressMeter.Progress;
import io.binnacle.kubernetes.Decoder;
import io.binnacle.mvcc.index.KeyRange;
import io.binnacle.restore.Database;
import io.binnacle.restore.DatabaseFacts;
import io.binnacle.restore.OrderedPairs;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.store.Scratch;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A store and its backups as one history. Thread-safe. */
public final class Source implements Closeable {
    /** How long a request waits for work in the background. */
    static final long WAIT_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final int INDEXES_MAX = 2;
    private static final long VALUES_BYTES_MAX = 32 << 20;
    private static final Duration BACKUPS_PERIOD = Duration.ofSeconds(10);

    private interface Routine {
        void run() throws IOException, InterruptedException;
    }

    private final Store store;
    private final String name;
    private final @Nullable Backups backups;
    private final ChangeClassifier changes;
    private final Scratch scratch;
    private final Log log;
    private final IndexMirror mirror = new IndexMirror();
    private final Jobs<PackedIndex> indexes = new Jobs<>(INDEXES_MAX, _ -> {});
    private final Jobs<SnapshotHash> hashes = new Jobs<>(1, _ -> {});
    private final List<Thread> threads = new CopyOnWriteArrayList<>();

    private Source(Store store, String name, @Nullable Archive archive, Decoder decoder, Scratch scratch, Log log) {
        this.store = store;
        this.name = name;
        this.scratch = scratch;
        this.log = log;
        changes = new ChangeClassifier(decoder);
        backups = archive == null ? null : new Backups(archive, scratch.path(), decoder, log);
    }

    /**
     * A running cluster. Takes ownership of the connection, the archive and the directory. Only keys with the prefix
     * are listed; null takes it from the user's roles.
     */
    public static Source of(
            FailoverClient connection,
            @Nullable Bytes prefix,
            @Nullable Archive archive,
            Decoder decoder,
            Scratch scratch,
            Log log) {
        return new Source(
                new ClusterStore(connection, prefix), connection.cluster().name(), archive, decoder, scratch, log);
    }

    /** A database file. Once it is open, the source owns the archive and the directory. */
    public static Source of(Path file, @Nullable Archive archive, Decoder decoder, Scratch scratch, Log log)
            throws IOException {
        Database database = Database.open(file);
        FileStore store = new FileStore(database, database::leaseTtl, scratch.path());
        return new Source(store, file.toString(), archive, decoder, scratch, log);
    }

    /** Starts to read all names and the latest changes. Until then, only single keys and ranges can be had. */
    public void follow() {
        start("mirror", () -> {
            switch (store) {
                case ClusterStore cluster -> new MirrorFeed(cluster, mirror, changes, indexes::clear).run();
                case FileStore file -> file.mirror(mirror, changes);
            }
        });
        if (backups == null) return;
        start("backups", () -> {
            while (true) {
                backups.refresh(clusterId());
                Thread.sleep(BACKUPS_PERIOD);
            }
        });
    }

    private void start(String job, Routine routine) {
        Threads.Report report = (message, bug) -> {
            mirror.stall(new Problem(Problem.Kind.INTERNAL, message + ": see the console's output"));
            log.error(message, bug);
        };
        threads.add(Threads.platform(job, report).daemon().start(() -> {
            try {
                routine.run();
            } catch (IOException failure) {
                mirror.stall(Problem.of(failure));
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }));
    }

    /** 0 for a file, and while the cluster does not answer. */
    public long clusterId() {
        try {
            return store instanceof ClusterStore cluster ? cluster.header().getClusterId() : 0;
        } catch (Problem _) {
            return 0;
        }
    }

    /** Throws unless the backups are of this cluster. They are shown unchecked while the cluster does not answer. */
    public void checkBackups(long clusterId) throws Problem {
        Timeline timeline = timeline();
        long stored = timeline == null ? 0 : timeline.origin().clusterId();
        if (timeline != null && (stored == 0 || stored == clusterId)) return;
        throw new Problem(Problem.Kind.CONFLICT, "the backups are not of the cluster that answers now");
    }

    /** The endpoints, or the file. */
    public String name() {
        return name;
    }

    /** What all listed keys begin with. */
    public Bytes prefix() {
        return store instanceof ClusterStore cluster ? cluster.prefix() : Bytes.EMPTY;
    }

    public Decoder decoder() {
        return changes.decoder();
    }

    /** Null for a file. */
    public @Nullable FailoverClient connection() {
        return store instanceof ClusterStore cluster ? cluster.connection() : null;
    }

    /** Null for a cluster. */
    public @Nullable DatabaseFacts facts() {
        return store instanceof FileStore file ? file.facts() : null;
    }

    /** Only for a file, which is checked once, in the background. */
    public SnapshotHash hash() throws IOException {
        return hashes.await(0, "Checking the snapshot", WAIT_NANOS, told -> SnapshotHash.check(Path.of(name), told));
    }

    /** Null without a store of backups. */
    public @Nullable Backups backups() {
        return backups;
    }

    /** A private directory for temporary files. */
    public Path scratch() {
        return scratch.path();
    }

    /** Why changes do not arrive just now, or null. */
    public @Nullable Problem stalled() {
        return mirror.stalled();
    }

    private Origin origin() {
        return store instanceof FileStore ? Origin.SNAPSHOT : Origin.CLUSTER;
    }

    /** The revisions that the store holds; null if it does not answer but there are backups to show. */
    private @Nullable Span held() throws IOException {
        try {
            return new Span(store.oldest(), store.newest(), origin());
        } catch (Problem problem) {
            if (problem.kind() != Problem.Kind.UNAVAILABLE || timeline() == null) throw problem;
            return null;
        }
    }

    private Backups.@Nullable Holdings holdings() {
        if (backups == null) return null;
        Backups.Holdings known = backups.holdings();
        return known == null ? backups.look(clusterId()) : known;
    }

    private @Nullable Timeline timeline() {
        Backups.Holdings known = holdings();
        return known == null ? null : known.timeline();
    }

    /** The ranges of revisions that can be shown, in order; never empty. */
    public List<Span> spans() throws IOException {
        Span held = held();
        Backups.Holdings known = holdings();
        long end = held == null ? Long.MAX_VALUE : held.first() - 1;
        List<Span> spans = new ArrayList<>();
        for (Span span : known == null ? List.<Span>of() : known.spans()) {
            if (span.first() > end) continue;
            boolean joins = !spans.isEmpty() && spans.getLast().last() + 1 >= span.first();
            spans.add(new Span(
                    joins ? spans.removeLast().first() : span.first(), Math.min(span.last(), end), Origin.BACKUP));
        }
        if (held != null) spans.add(held);
        if (spans.isEmpty()) throw new Problem(Problem.Kind.UNAVAILABLE, "neither " + name + " nor a backup answers");
        return spans;
    }

    /** The newest revision that can be shown. */
    public long last() throws IOException {
        return spans().getLast().last();
    }

    /** The revision that a text names: a number, a time, or nothing for the present. */
    public long revision(String moment) throws IOException {
        if (moment.isEmpty()) return store.newest();
        return isTime(moment) ? revisionAt(parseTime(moment)) : Math.max(1, Long.parseLong(moment));
    }

    public static boolean isTime(String moment) {
        return !moment.matches("[0-9]{0,18}");
    }

    /** The first revision from a time on that can be shown and has a time itself, to stand in for one that has not. */
    public long revisionAfter(String moment) throws IOException {
        Instant time = parseTime(moment);
        long dated = listed(1, last()).stream()
                .filter(edit -> edit.time() != null && edit.time().isAfter(time))
                .mapToLong(Edit::revision)
                .findFirst()
                .orElse(Long.MAX_VALUE);
        long known = Math.min(dated, mirror.clock().seenAfter(time));
        for (Span span : spans()) {
            if (known <= span.last()) return Math.max(known, span.first());
        }
        throw new Problem(Problem.Kind.GONE, "no later moment has a known time: give a revision");
    }

    /** In a file, "10m ago" counts from the last change that has a time. */
    private Instant parseTime(String moment) throws IOException {
        Instant end = null;
        if (store instanceof FileStore) {
            for (Edit edit : threads.isEmpty() ? List.<Edit>of() : edits(1, last())) {
                if (edit.time() != null) end = edit.time();
            }
            if (end == null && timeline() != null) end = time(last());
        }
        try {
            return new Times(end == null ? Instant.now() : end, ZoneId.systemDefault()).parse(moment);
        } catch (Times.Unclear _) {
            throw Problem.invalid("a moment is a revision, or a time such as 2026-05-04T03:00:00Z");
        }
    }

    private long revisionAt(Instant time) throws IOException {
        if (!time.isBefore(Instant.now())) return last();
        long seen = threads.isEmpty() ? 0 : mirror.clock().revisionAt(time, listed(1, last()));
        if (seen > 0) return seen;
        Timeline timeline = timeline();
        if (backups != null && timeline != null) return backups.revisionAt(timeline, time);
        throw new Problem(
                Problem.Kind.GONE,
                "no change is known by " + time.truncatedTo(ChronoUnit.SECONDS)
                        + ", because etcd keeps no times: give a revision");
    }

    /** The moment that a text names, as for {@link #revision}. */
    public RevisionView at(String moment) throws IOException {
        return moment.isEmpty() ? inStore(store.newest()) : at(revision(moment));
    }

    /** The moment after a revision, from the store or else from the backups. */
    public RevisionView at(long revision) throws IOException {
        Span held = held();
        if (held != null && revision > held.last()) {
            throw Problem.invalid("revision " + revision + " lies ahead: the newest is " + held.last());
        }
        if (held != null && revision >= held.first()) return inStore(revision);
        Timeline timeline = timeline();
        if (backups == null || timeline == null) {
            Backups.Holdings known = holdings();
            throw new Problem(
                    Problem.Kind.GONE,
                    "revision " + revision + " is compacted, and the oldest is " + store.oldest() + ": "
                            + (known == null ? "for earlier ones, name the store of backups" : known.fault()));
        }
        FileStore past = backups.store(timeline, revision, WAIT_NANOS);
        return new RevisionView(past, Origin.BACKUP, revision, time(revision), nanos -> scanned(past, revision, nanos));
    }

    private RevisionView inStore(long revision) {
        return new RevisionView(store, origin(), revision, time(revision), nanos -> {
            PackedIndex index = threads.isEmpty() && nanos > 0 ? null : mirror.at(revision, nanos);
            return index == null ? scanned(store, revision, nanos) : index;
        });
    }

    /** Builds an index by reading all keys, for a revision that the mirror does not reach. */
    private PackedIndex scanned(Store from, long revision, long nanos) throws IOException {
        return indexes.await(revision, "Reading the keys of revision " + revision, nanos, progress -> {
            IndexBuilder index = new IndexBuilder(PackedIndex.EMPTY);
            try (OrderedPairs pairs = from.pairs(revision, KeyRange.ALL, _ -> true)) {
                long count = 0;
                for (KeyValue pair; (pair = pairs.next()) != null; progress.set(++count, 0)) index.put(Stat.of(pair));
            }
            return index.build();
        });
    }

    /** About when a revision was made, or null if nothing tells. */
    public @Nullable Instant time(long revision) {
        Instant time = backups == null ? null : backups.journal().time(revision, true);
        if (time == null) time = mirror.journal().time(revision, bounds(revision) == null);
        return time == null && backups != null ? backups.time(revision) : time;
    }

    /** Between which times a revision was made; null if that was before the console's start. */
    public RevisionClock.@Nullable Interval bounds(long revision) {
        return mirror.clock().bounds(revision);
    }

    /** Null once the latest changes have been read; else how far that has come. */
    public @Nullable Progress reading(long last) throws IOException {
        ProgressMeter ofBackups = backups == null ? null : backups.reading();
        if (ofBackups != null) return ofBackups.read();
        try {
            mirror.awaitJournal(last, WAIT_NANOS / 4);
            return null;
        } catch (Preparing preparing) {
            return preparing.progress();
        } catch (Problem _) {
            return null; // see stalled()
        }
    }

    /** The first revision whose changes {@link #edits} has. */
    public long firstEdited() {
        long own = mirror.journal().start() == 0
                ? Long.MAX_VALUE
                : mirror.journal().start() + 1;
        if (backups == null || backups.journal().last() == 0) return own;
        return Math.min(own, backups.journal().start() + 1);
    }

    /** The last revision whose changes have arrived. */
    public long lastEdited() {
        return Math.max(
                mirror.journal().last(), backups == null ? 0 : backups.journal().last());
    }

    /** The changes of these revisions among the latest, in order. Waits until they have arrived, if they can. */
    public List<Edit> edits(long first, long last) throws IOException {
        try {
            if (backups == null || backups.journal().last() < last) mirror.awaitJournal(last, WAIT_NANOS);
        } catch (Problem stalled) {
            if (firstEdited() == Long.MAX_VALUE) throw stalled;
        }
        return editsSoFar(first, last);
    }

    /** Like {@link #edits}, without waiting. The backups' journal is preferred, because it has the times. */
    public List<Edit> editsSoFar(long first, long last) {
        EditJournal own = mirror.journal();
        long ownLast = Math.min(last, own.last());
        if (backups == null) return own.between(first, ownLast);
        long start = backups.journal().start();
        long end = Math.max(start, backups.journal().last());
        List<Edit> edits = new ArrayList<>(own.between(first, Math.min(ownLast, start)));
        edits.addAll(backups.journal().between(first, Math.min(last, end)));
        edits.addAll(own.between(Math.max(first, end + 1), ownLast));
        return edits;
    }

    /** The large deletions of these revisions that {@link #edits} no longer has, in order. */
    public List<Deletion> dropped(long first, long last) {
        Map<Long, Deletion> all = new TreeMap<>();
        mirror.journal().deletions().forEach(one -> all.put(one.revision(), one));
        if (backups != null) backups.journal().deletions().forEach(one -> all.put(one.revision(), one));
        all.keySet()
                .removeIf(at -> at < first || at > last || !editsSoFar(at, at).isEmpty());
        return List.copyOf(all.values());
    }

    /** {@link #edits}, and the first keys of each deletion that was {@link #dropped}. */
    public List<Edit> listed(long first, long last) throws IOException {
        List<Edit> edits = new ArrayList<>(edits(first, last));
        dropped(first, last).forEach(deletion -> edits.addAll(deletion.sample()));
        edits.sort(Comparator.comparingLong(Edit::revision));
        return edits;
    }

    /** The changes up to a revision whose earlier values the store itself still holds. */
    public List<Edit> uncompacted(long last) throws IOException {
        Span held = held();
        if (held == null || last <= held.first()) return List.of();
        mirror.awaitJournal(last, WAIT_NANOS);
        return mirror.journal().between(held.first() + 1, last);
    }

    /** Those of {@link #edits} that concern some keys, newest first and with their values, as far as they fit. */
    public List<Change> changes(Predicate<Bytes> keys, long first, long last, int countMax) throws IOException {
        Span held = held();
        Timeline timeline = timeline();
        List<Change> found = new ArrayList<>();
        List<Edit> compacted = new ArrayList<>();
        long bytes = 0;
        for (Edit edit : listed(first, last).reversed()) {
            if (found.size() + compacted.size() == countMax || bytes > VALUES_BYTES_MAX) break;
            if (!keys.test(edit.key())) continue;
            bytes += edit.after().bytes();
            if (held == null || edit.revision() < held.first()) {
                compacted.add(edit);
            } else {
                KeyValue pair = edit.after().exists()
                        ? store.get(edit.key(), edit.revision(), edit.revision())
                        : new KeyValue(edit.key(), 0, edit.revision(), 0, Bytes.EMPTY, 0);
                if (pair != null) found.add(new Change(edit.kind(), pair, edit.time()));
            }
        }
        if (backups == null || timeline == null || compacted.isEmpty()) return found;
        List<Change> older = new ArrayList<>();
        long from = compacted.getLast().revision();
        Set<Bytes> wanted = compacted.stream().map(Edit::key).collect(Collectors.toSet());
        backups.read(timeline, from, compacted.getFirst().revision(), wanted::contains, change -> {
            older.add(new Change(change.kind(), KeyValue.decode(change.pair().encoded()), change.time()));
        });
        found.addAll(older.reversed().subList(0, Math.min(older.size(), compacted.size())));
        return found;
    }

    /** One key's changes up to a revision, newest first. Before the latest changes, it follows the key's versions. */
    public List<Change> history(Bytes key, long last, int countMax) throws IOException {
        List<Change> found = changes(key::equals, 1, last, countMax);
        Span held = held();
        long bytes =
                found.stream().mapToLong(one -> one.pair().value().length()).sum();
        while (held != null && found.size() < countMax && bytes <= VALUES_BYTES_MAX) {
            if (!found.isEmpty() && found.getLast().pair().version() == 1) break;
            long before = found.isEmpty() ? last : found.getLast().revision() - 1;
            KeyValue pair = store.get(key, Math.clamp(before, held.first(), held.last()), 0);
            if (pair == null || pair.modRevision() > before) break;
            found.add(changes.ofPast(false, pair));
            bytes += pair.value().length();
        }
        return found;
    }

    @Override
    public void close() throws IOException {
        threads.forEach(Thread::interrupt);
        try (Scratch _ = scratch;
                Store _ = store;
                Backups _ = backups;
                Jobs<SnapshotHash> _ = hashes;
                Jobs<PackedIndex> _ = indexes) {
            for (Thread thread : threads) thread.join(Duration.ofNanos(5 * WAIT_NANOS));
        } catch (InterruptedException _) {
            throw ScanThrottle.interrupted();
        }
    }
}
