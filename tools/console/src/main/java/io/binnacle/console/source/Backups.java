package io.binnacle.console.source;

import io.binnacle.archive.Archive;
import io.binnacle.archive.catalog.Ambiguity;
import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.catalog.Plan;
import io.binnacle.archive.catalog.Target;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.catalog.Unrestorable;
import io.binnacle.archive.history.Scope;
import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Item;
import io.binnacle.base.Bytes;
import io.binnacle.kubernetes.Decoder;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.restore.ArchiveHistory;
import io.binnacle.toolkit.restore.Replayed;
import io.binnacle.toolkit.store.Scratch;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The backups of the store's history. They are only read. Thread-safe, but one thread refreshes them. */
public final class Backups implements History {
    private static final int REPLAYS_MAX = 3;

    /** A replay goes this far beyond its moment, so that the next step of a slider needs no other. */
    private static final long AHEAD_REVISIONS = 5_000;

    /**
     * What the store held when it was last asked.
     *
     * @param timeline null if there is none of this cluster
     * @param spans the revisions that can be restored, in order
     * @param fault what is wrong, and what to do; empty if nothing is
     */
    public record Holdings(@Nullable Timeline timeline, List<Span> spans, String fault) {}

    private final Archive archive;
    private final LongSupplier clusterId;
    private final Path scratch;
    private final Decoder decoder;
    private final Consumer<Change> observer;
    private final Log log;
    private final EditJournal journal = new EditJournal();
    private final Jobs<FileStore> replays;
    private final ProgressMeter progress = new ProgressMeter("Reading the backups");
    private volatile @Nullable Holdings holdings;
    private final CountDownLatch unread = new CountDownLatch(1);

    /** The timeline whose changes the journal holds; null if the journal must be read again. */
    private Fact.@Nullable Began journaled;

    /** The backups must be of the cluster with that id, unless it is 0. */
    Backups(
            Archive archive,
            LongSupplier clusterId,
            Path scratch,
            Decoder decoder,
            Consumer<Change> observer,
            Log log) {
        this.observer = observer;
        this.archive = archive;
        this.clusterId = clusterId;
        this.scratch = scratch;
        this.decoder = decoder;
        this.log = log;
        replays = FileStore.cache(REPLAYS_MAX, log);
    }

    public String location() {
        return archive.location();
    }

    /** Null until the store has been asked. */
    public @Nullable Holdings holdings() {
        return holdings;
    }

    EditJournal journal() {
        return journal;
    }

    /** Null once the changes have been read for the first time. */
    @Nullable
    ProgressMeter reading() {
        return unread.getCount() > 0 ? progress : null;
    }

    /** Waits a little for the first reading of the changes, and throws {@link Preparing} if it goes on. */
    public void awaitChanges() throws IOException {
        try {
            if (!unread.await(Source.WAIT_NANOS, TimeUnit.NANOSECONDS)) throw new Preparing(progress);
        } catch (InterruptedException _) {
            throw ScanThrottle.interrupted();
        }
    }

    @Override
    public List<Span> spans() {
        return known().spans;
    }

    /** Asks the store unless that has been done. */
    Holdings known() {
        return Objects.requireNonNullElseGet(holdings, this::look);
    }

    private Holdings look() {
        Holdings found;
        try {
            long live = clusterId.getAsLong();
            found = holdings(archive.seenBy(live).catalog(), live);
        } catch (IOException failure) {
            found = new Holdings(null, List.of(), "cannot read the backups: " + Log.describe(failure));
        }
        holdings = found;
        return found;
    }

    private Holdings holdings(Catalog catalog, long clusterId) throws IOException {
        Timeline newest = catalog.current();
        if (newest == null || newest.last() == 0) {
            return new Holdings(null, List.of(), location() + " holds no backup yet");
        }
        Ambiguity ambiguity = catalog.tree().ofCluster(clusterId) == null ? Ambiguity.ofBranches(catalog.tree()) : null;
        if (ambiguity != null) return new Holdings(null, List.of(), ambiguity.what() + "; see etcdbrctl status");
        long stored = newest.origin().clusterId();
        if (clusterId != 0 && stored != 0 && stored != clusterId) {
            String fault = "the backups are of cluster %x, but this is cluster %x: check the store and --endpoints"
                    .formatted(stored, clusterId);
            return new Holdings(null, List.of(), fault);
        }
        Predicate<Item> usable = item -> !catalog.missing(item);
        List<Span> spans = Stream.concat(
                        newest.spans(usable).stream()
                                .map(span ->
                                        new Span(span.from().last(), span.to().last(), Origin.BACKUP)),
                        newest.rewinds(usable).stream()
                                .map(rewind -> new Span(rewind.first(), rewind.last(), Origin.BACKUP)))
                .sorted(Comparator.comparingLong(Span::first))
                .toList();
        return new Holdings(newest, spans, "");
    }

    /** Looks again, and adds the new changes to the journal. */
    void refresh() {
        Holdings found = look();
        Timeline timeline = found.timeline;
        try {
            if (timeline == null || !timeline.origin().equals(journaled)) {
                if (journaled != null) replays.clear();
                journaled = null;
                journal.restart(0);
            }
            if (timeline != null) readJournal(timeline);
        } catch (IOException failure) {
            journaled = null;
            holdings = new Holdings(timeline, found.spans, "cannot read the changes: " + Log.describe(failure));
        }
        unread.countDown();
    }

    private void readJournal(Timeline timeline) throws IOException {
        long last = timeline.last();
        if (journaled == null) {
            long usual = ArchiveHistory.log(archive, timeline, scratch)
                    .span(null, new Target.Latest())
                    .first();
            journal.restart(Math.max(usual - 1, last - EditJournal.EDITS_MAX));
        }
        long first = journal.last() + 1;
        read(timeline, first, last, _ -> true, change -> {
            observer.accept(change);
            journal.add(change.edit(null));
            progress.set(change.revision() - first, last - first);
        });
        journal.reached(last);
        journaled = timeline.origin();
    }

    /** Visits changes in order. Their bytes are valid only during the visit. */
    void read(Timeline timeline, long first, long last, Predicate<Bytes> keys, Consumer<Change> visitor)
            throws IOException {
        if (first > last) return;
        try (Scratch directory = Scratch.in(scratch)) {
            Scope scope = new Scope(keys, Scope.Shape.RANGE, decoder.prefixes());
            ArchiveHistory.log(archive, timeline, directory.path()).edits(first, last, scope, edit -> {
                Instant time = edit.at().dated() ? edit.at().time() : new ChangeClassifier(decoder).stated(edit.pair());
                visitor.accept(new Change(edit.kind(), edit.pair(), time));
            });
        }
    }

    @Override
    public long revisionAt(Instant time) throws IOException {
        Timeline timeline = known().timeline;
        return timeline == null ? 0 : plan(timeline, new Target.Time(time)).revision();
    }

    @Override
    public @Nullable Instant time(long revision) {
        Holdings known = holdings;
        Timeline timeline = known == null ? null : known.timeline;
        if (timeline == null) return null;
        return timeline.deltas().stream()
                .filter(delta -> delta.first() <= revision && revision <= delta.last())
                .map(Item::time)
                .findFirst()
                .orElse(null);
    }

    @Override
    public @Nullable Store storeAt(long revision) throws IOException {
        Timeline timeline = known().timeline;
        if (timeline == null) return null;
        FileStore replay = replays.find(one -> one.oldest() <= revision && revision <= one.newest());
        if (replay != null) return replay;
        String what = "Restoring revision " + revision + " from the backups";
        return replays.await(revision, what, Source.WAIT_NANOS, told -> replay(timeline, revision, told));
    }

    private FileStore replay(Timeline timeline, long revision, ProgressMeter told) throws IOException {
        Plan plan = plan(timeline, new Target.Revision(revision));
        for (Timeline.Span span : timeline.spans(_ -> true)) {
            if (revision < span.from().last() || revision >= span.to().last()) continue;
            long further = Math.min(span.to().last(), revision + AHEAD_REVISIONS);
            try {
                Plan longer = archive.plan(new Target.Revision(further), timeline.id());
                if (longer.base().equals(plan.base())) plan = longer;
            } catch (Unrestorable _) {
                break; // an object after the moment is missing
            }
        }
        Scratch directory = Scratch.in(scratch);
        try {
            Replayed past = ArchiveHistory.replay(
                    archive, plan, directory.path(), now -> told.set(now.doneBytes(), now.totalBytes()), log::warn);
            return new FileStore(past.database(), past::leaseTtl, directory);
        } catch (IOException | RuntimeException failure) {
            directory.close();
            throw failure;
        }
    }

    private Plan plan(Timeline timeline, Target target) throws IOException {
        try {
            return archive.plan(target, timeline.id());
        } catch (Unrestorable why) {
            throw new Problem(Problem.Kind.GONE, Log.describe(why));
        }
    }

    @Override
    public void close() throws IOException {
        replays.close();
        archive.close();
    }
}
