package io.binnacle.console.source;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.Archive;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.Threads;
import io.binnacle.console.source.ProgressMeter.Progress;
import io.binnacle.etcdbrctl.schedule.Scheduler;
import io.binnacle.etcdbrctl.schedule.SystemScheduler;
import io.binnacle.kubernetes.Decoder;
import io.binnacle.mvcc.index.KeyRange;
import io.binnacle.restore.DatabaseFacts;
import io.binnacle.restore.OrderedPairs;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.restore.Revisions;
import io.binnacle.toolkit.store.Scratch;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A store, its backups and its snapshots as one history. Thread-safe. */
public final class Source implements Closeable {
    /** How long a request waits for work in the background. */
    static final long WAIT_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final int INDEXES_MAX = 2;
    private static final Duration BACKUPS_PERIOD = Duration.ofSeconds(10);

    private interface Routine {
        void run() throws IOException, InterruptedException;
    }

    private final Store store;
    private final @Nullable Backups backups;
    private final Snapshots snapshots;
    /** What holds the revisions before the store's own, the quickest first. */
    private final List<History> pasts;
    /** The changes in the backups; empty without backups. */
    private final EditJournal archived;

    private final @Nullable SnapshotFile file;
    private final Summaries summaries;
    private final ChangeClassifier changes;
    private final Scratch scratch;
    private final Log log;
    private final IndexMirror mirror = new IndexMirror();
    private final Jobs<PackedIndex> indexes = new Jobs<>(INDEXES_MAX, _ -> {});
    private final Jobs<SnapshotHash> hashes = new Jobs<>(1, _ -> {});
    private final List<Scheduler.Task> threads = new CopyOnWriteArrayList<>();

    private Source(
            Store store,
            @Nullable SnapshotFile file,
            Snapshots snapshots,
            @Nullable Archive archive,
            Decoder decoder,
            Scratch scratch,
            Log log) {
        this.store = store;
        this.file = file;
        this.snapshots = snapshots;
        this.scratch = scratch;
        this.log = log;
        changes = new ChangeClassifier(decoder);
        summaries = new Summaries(store, decoder);
        backups = archive == null
                ? null
                : new Backups(archive, this::clusterId, scratch.path(), decoder, summaries.feed(), log);
        pasts = backups == null ? List.of(snapshots) : List.of(snapshots, backups);
        archived = backups == null ? new EditJournal() : backups.journal();
    }

    /**
     * A running cluster. Takes ownership of the connection, the archive and the directory. Only keys with the prefix
     * are listed; null takes it from the user's roles.
     */
    public static Source of(
            FailoverClient connection,
            @Nullable Bytes prefix,
            @Nullable FileTree saved,
            @Nullable Archive archive,
            Decoder decoder,
            Scratch scratch,
            Log log) {
        Snapshots snapshots = new Snapshots(saved, scratch.path(), decoder, log);
        return new Source(new ClusterStore(connection, prefix), null, snapshots, archive, decoder, scratch, log);
    }

    /** The newest snapshot of a tree. Once it is open, the source owns the archive and the directory. */
    public static Source of(FileTree tree, @Nullable Archive archive, Decoder decoder, Scratch scratch, Log log)
            throws IOException {
        SnapshotFile only = SnapshotFile.openOnly(tree, scratch.path());
        Snapshots older = new Snapshots(only == null ? tree : null, scratch.path(), decoder, log);
        SnapshotFile file = only == null ? older.openNewest() : only;
        return new Source(file.store(), file, older, archive, decoder, scratch, log);
    }

    /** Starts to read all names and the latest changes. Until then, only single keys and ranges can be read. */
    public void follow() {
        start("mirror", () -> {
            switch (store) {
                case ClusterStore cluster ->
                    new MirrorFeed(cluster, mirror, changes, summaries.feed(), this::forget).run();
                case FileStore whole -> whole.mirror(mirror, changes);
            }
        });
        if (backups == null) return;
        start("backups", () -> {
            while (true) {
                backups.refresh();
                Thread.sleep(BACKUPS_PERIOD);
            }
        });
    }

    private void forget() {
        indexes.clear();
        summaries.clear();
        snapshots.forget();
    }

    private void start(String job, Routine routine) {
        Threads.Report report = (message, bug) -> {
            mirror.stall(new Problem(Problem.Kind.INTERNAL, message + ": see the console's output"));
            log.error(message, bug);
        };
        threads.add(new SystemScheduler().start(job, report, () -> {
            try {
                routine.run();
            } catch (IOException failure) {
                mirror.stall(Problem.of(failure));
            }
        }));
    }

    /** Asks the cluster for its id. Returns 0 if the source is a file. */
    public long askClusterId() throws Problem {
        return store instanceof ClusterStore cluster ? cluster.header().getClusterId() : 0;
    }

    /** The cluster's id, or 0 if the source is a file or the cluster does not answer. */
    public long clusterId() {
        try {
            return askClusterId();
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

    /** The name to display: the cluster's endpoints, or the file's path. */
    public String name() {
        return file == null
                ? Check.present(connection()).cluster().name()
                : Log.printable(file.entry().path());
    }

    /** What all listed keys begin with. */
    public Bytes prefix() {
        return store instanceof ClusterStore cluster ? cluster.prefix() : Bytes.EMPTY;
    }

    /** Gives up the prefix if the user may read all keys. Must come before {@link #follow}. */
    public void widen() {
        if (store instanceof ClusterStore cluster) cluster.widen(List.of(Bytes.EMPTY, cluster.prefix()));
    }

    /** Throws unless a key has the {@link #prefix}. */
    public void checkVisible(Bytes key) throws Problem {
        if (!key.startsWith(prefix())) throw Problem.invalid(Keys.text(key) + " is outside the console's prefix");
    }

    public Decoder decoder() {
        return changes.decoder();
    }

    /** The connection to the cluster, or null if the source is a file. */
    public @Nullable FailoverClient connection() {
        return store instanceof ClusterStore cluster ? cluster.connection() : null;
    }

    /** What the database file says about itself, or null if the source is a cluster. */
    public @Nullable DatabaseFacts facts() {
        return file == null ? null : file.store().facts();
    }

    /** Verifies the snapshot's checksum, once and in the background. The source must be a file. */
    public SnapshotHash hash() throws IOException {
        return hashes.await(
                0,
                "Checking the snapshot",
                WAIT_NANOS,
                told -> SnapshotHash.check(Check.present(file).plain(), told));
    }

    /** The backups, or null if the console was given none. */
    public @Nullable Backups backups() {
        return backups;
    }

    /** The snapshots that have been checked so far. Does not look for new files. */
    public Snapshots snapshots() {
        return snapshots;
    }

    /** Looks for new files and checks them, then returns the snapshots. */
    public Snapshots checkedSnapshots() throws IOException {
        snapshots.look(store, backups == null ? List::of : backups::spans, WAIT_NANOS / 4);
        return snapshots;
    }

    public Summaries summaries() {
        return summaries;
    }

    Store store() {
        return store;
    }

    /** A private directory for temporary files. */
    public Path scratch() {
        return scratch.path();
    }

    /** Why changes do not arrive just now, or null. */
    public @Nullable Problem stalled() {
        return mirror.stalled();
    }

    List<History> pasts() {
        return pasts;
    }

    /** The revisions that the store holds; null if it does not answer but there are backups to show. */
    @Nullable
    Span held() throws IOException {
        try {
            return store.span();
        } catch (Problem problem) {
            if (problem.kind() != Problem.Kind.UNAVAILABLE
                    || (timeline() == null && snapshots.spans().isEmpty())) throw problem;
            return null;
        }
    }

    /** The last revision whose changes the store cannot list; {@code Long.MAX_VALUE} if it does not answer. */
    public long compacted() throws IOException {
        Span held = held();
        return held == null ? Long.MAX_VALUE : held.first();
    }

    @Nullable
    Timeline timeline() {
        return backups == null ? null : backups.known().timeline();
    }

    /** Why the older snapshot that shows a revision may be of another history; empty if nothing says so. */
    public String doubt(long revision) throws IOException {
        SnapshotCatalog.Saved saved = snapshots.holding(revision);
        String doubt = saved == null ? "" : snapshots.known().doubts().getOrDefault(saved, "");
        Span held = doubt.isEmpty() ? null : held();
        return held != null && held.contains(revision) ? "" : doubt;
    }

    public boolean canShow(long revision) throws IOException {
        return spans().stream().anyMatch(span -> span.contains(revision));
    }

    /** The ranges of revisions that can be shown, in order; never empty. */
    public List<Span> spans() throws IOException {
        Span held = held();
        long end = held == null ? Long.MAX_VALUE : held.first() - 1;
        List<Span> spans = new ArrayList<>();
        List<Span> past = new ArrayList<>();
        for (History one : pasts.reversed()) past.addAll(one.spans());
        past.sort(Comparator.comparingLong(Span::first));
        for (Span span : past) {
            long covered = spans.isEmpty() ? -1 : spans.getLast().last();
            long first = Math.max(span.first(), covered + 1);
            long last = Math.min(span.last(), end);
            if (first > last) continue;
            boolean joins = first == covered + 1 && spans.getLast().from() == span.from();
            spans.add(new Span(joins ? spans.removeLast().first() : first, last, span.from()));
        }
        if (held != null) spans.add(held);
        if (spans.isEmpty()) throw new Problem(Problem.Kind.UNAVAILABLE, "neither " + name() + " nor a backup answers");
        return spans;
    }

    /** The newest revision that can be shown. */
    public long last() throws IOException {
        return spans().getLast().last();
    }

    /** The revision that a text names: a number, a time, or nothing for the present. */
    public long revision(String moment) throws IOException {
        if (moment.isEmpty()) return store.newest();
        return isTime(moment) ? times().revisionAt(moment) : Math.max(1, Long.parseLong(moment));
    }

    public TimeLookup times() {
        return new TimeLookup(this, mirror.clock(), !threads.isEmpty());
    }

    public static boolean isTime(String moment) {
        return !moment.matches("[0-9]{0,18}");
    }

    /** The moment that a text names, as for {@link #revision}. */
    public RevisionView at(String moment) throws IOException {
        return moment.isEmpty() ? view(store.origin(), store, store.newest()) : at(revision(moment));
    }

    /** The moment after a revision, from the store, a snapshot or the backups. */
    public RevisionView at(long revision) throws IOException {
        Span held = held();
        if (held != null && revision > held.last()) {
            throw Problem.invalid("revision " + revision + " lies ahead: the newest is " + held.last());
        }
        if (held != null && revision >= held.first()) return view(store.origin(), store, revision);
        checkedSnapshots();
        for (History past : pasts) {
            Store from = past.storeAt(revision);
            if (from != null) return view(past instanceof Backups ? Origin.BACKUP : Origin.SNAPSHOT, from, revision);
        }
        String advice =
                backups == null ? snapshots.advice(revision) : backups.known().fault();
        throw new Problem(
                Problem.Kind.GONE,
                "revision " + revision + " is compacted, and the oldest is " + store.oldest() + ": " + advice);
    }

    private RevisionView view(Origin origin, Store from, long revision) {
        return new RevisionView(from, new RevisionView.Shown(revision, time(revision), origin), nanos -> {
            boolean mirrored = from.equals(store) && (!threads.isEmpty() || nanos <= 0);
            PackedIndex index = mirrored ? mirror.at(revision, nanos) : null;
            return index == null ? scanned(from, revision, nanos) : index;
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

    /** The approximate time of a revision, or null if it is unknown. */
    public @Nullable Instant time(long revision) {
        Instant time = archived.time(revision, true);
        if (time == null) time = mirror.journal().time(revision, bounds(revision) == null);
        for (History past : pasts) {
            if (time == null) time = past.time(revision);
        }
        return time;
    }

    /** Between which times a revision was made; null if that was before the console's start. */
    public RevisionClock.@Nullable Interval bounds(long revision) {
        return mirror.clock().bounds(revision);
    }

    /** The progress of reading the changes up to {@code last}, or null once that has finished or stalled. */
    public @Nullable Progress reading(long last) throws IOException {
        ProgressMeter ofBackups = backups == null ? null : backups.reading();
        if (ofBackups != null) return ofBackups.read();
        try {
            checkedSnapshots();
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
        return Math.min(mirror.journal().first(), archived.first());
    }

    /** The last revision whose changes have arrived. */
    public long lastEdited() {
        return Math.max(mirror.journal().last(), archived.last());
    }

    /** The revisions between the backups' changes and the cluster's, which {@link #edits} lacks; null if they meet. */
    public @Nullable Revisions unlisted() {
        long own = mirror.journal().first();
        if (archived.last() == 0 || own == Long.MAX_VALUE || own <= archived.last() + 1) return null;
        return new Revisions(archived.last() + 1, own - 1);
    }

    /** The changes from {@code first} to {@code last} that the journals still hold, once they have arrived. */
    public List<Edit> edits(long first, long last) throws IOException {
        try {
            if (archived.last() < last) mirror.awaitJournal(last, WAIT_NANOS);
        } catch (Problem stalled) {
            if (firstEdited() == Long.MAX_VALUE) throw stalled;
        }
        return editsSoFar(first, last);
    }

    /** Like {@link #edits}, without waiting. The backups' journal is preferred, because it has the times. */
    public List<Edit> editsSoFar(long first, long last) {
        EditJournal own = mirror.journal();
        long ownLast = Math.min(last, own.last());
        long start = archived.start();
        long end = Math.max(start, archived.last());
        List<Edit> edits = new ArrayList<>(own.between(first, Math.min(ownLast, start)));
        edits.addAll(archived.between(first, Math.min(last, end)));
        edits.addAll(own.between(Math.max(first, end + 1), ownLast));
        return edits;
    }

    /** The large deletions from {@code first} to {@code last} that {@link #edits} no longer has, in order. */
    public List<Deletion> dropped(long first, long last) {
        Map<Long, Deletion> all = new TreeMap<>();
        mirror.journal().deletions().forEach(one -> all.put(one.revision(), one));
        archived.deletions().forEach(one -> all.put(one.revision(), one));
        all.values()
                .removeIf(one -> one.revision() < first
                        || one.revision() > last
                        || !editsSoFar(one.revision(), one.revision()).isEmpty());
        return List.copyOf(all.values());
    }

    /** {@link #edits}, and the first keys of each deletion that was {@link #dropped}. */
    public List<Edit> listed(long first, long last) throws IOException {
        List<Edit> edits = new ArrayList<>(edits(first, last));
        dropped(first, last).forEach(deletion -> edits.addAll(deletion.sample()));
        edits.removeIf(edit -> edit.revision() < first || edit.revision() > last);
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

    @Override
    public void close() throws IOException {
        threads.forEach(Scheduler.Task::interrupt);
        try (Scratch _ = scratch;
                Store _ = store;
                Snapshots _ = snapshots;
                Backups _ = backups;
                Jobs<SnapshotHash> _ = hashes;
                Jobs<PackedIndex> _ = indexes) {
            for (Scheduler.Task thread : threads) thread.join(5 * WAIT_NANOS);
        } catch (InterruptedException _) {
            throw ScanThrottle.interrupted();
        }
    }
}
