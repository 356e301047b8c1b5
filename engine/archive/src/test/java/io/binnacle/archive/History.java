package io.binnacle.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.catalog.Plan;
import io.binnacle.archive.catalog.Retention;
import io.binnacle.archive.catalog.Target;
import io.binnacle.archive.catalog.TimelineTree;
import io.binnacle.archive.format.Change;
import io.binnacle.archive.format.Codec;
import io.binnacle.archive.format.DeltaReader;
import io.binnacle.archive.format.DeltaWriter;
import io.binnacle.archive.format.Keyring;
import io.binnacle.archive.journal.Item;
import io.binnacle.archive.journal.Journal;
import io.binnacle.archive.journal.Observation;
import io.binnacle.archive.journal.Tip;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.objects.ObjectStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes made-up backups by a clock that the test moves. Revision N puts the key {@code /secret/N}. */
public final class History implements InstantSource {
    /** The id of the made-up cluster. */
    public static final long CLUSTER = 0xc1;

    /** The time, at first a Monday's start. */
    public volatile Instant now = Instant.parse("2024-01-01T00:00:00Z");

    /** The keys of all archives opened here. */
    public Keyring keys = Keyring.NONE;

    Codec codec = Codec.GZIP;
    int checkpointRecords = Journal.CHECKPOINT_RECORDS;

    private final Path temp;

    /** Takes a directory for temporary files. */
    public History(Path temp) {
        this.temp = temp;
    }

    /** Keys that each repeat one hexadecimal digit. */
    public static Keyring keys(String... digits) throws IOException {
        return Keyring.parse(
                Stream.of(digits).map(digit -> digit.repeat(64)).collect(Collectors.joining("\n")), "test");
    }

    @Override
    public Instant instant() {
        return now;
    }

    /** The next timeline of a trunk that has no branches, which nothing vouches for. */
    public static TimelineStart inTrunk(Archive archive, long cluster, String reason) throws IOException {
        return new TimelineStart(archive.catalog().tree(), new TimelineStart.Own(0), cluster, 0, 0, reason);
    }

    /** The first timeline of a cluster that shares a revision with another timeline, wherever it belongs. */
    public static TimelineStart newcomer(Archive archive, long cluster, long parent, long revision) throws IOException {
        TimelineTree tree = archive.catalog().tree();
        return new TimelineStart(tree, TimelineStart.placeFor(tree, cluster), cluster, parent, revision, "new cluster");
    }

    /** The same in the trunk, for a cluster that an operator accepts. */
    public static TimelineStart accepted(Archive archive, long cluster, long parent, long revision) throws IOException {
        new Approvals(archive).acceptRestored(cluster);
        return newcomer(archive, cluster, parent, revision);
    }

    /** Opens an archive as another process would. */
    public Archive open(ObjectStore store) {
        return new Archive(
                store,
                new Archive.Settings(codec, () -> keys, "test", this),
                new Journals(store, checkpointRecords, false));
    }

    Instant pass(long seconds) {
        Instant later = now.plusSeconds(seconds);
        now = later;
        return later;
    }

    /** A snapshot, a second later, that holds just its timeline and revision. */
    public BaseFile file(long timeline, long revision, boolean isFinal) throws IOException {
        Path file = Files.createTempFile(temp, "base", null);
        Files.write(
                file,
                ByteBuffer.allocate(512).putLong(timeline).putLong(revision).array());
        return new BaseFile(file, false, revision, pass(1), isFinal);
    }

    /** Begins a timeline. */
    public Item begin(Archive archive, long revision) throws IOException {
        return Check.present(tryBegin(archive, revision));
    }

    @Nullable
    Item tryBegin(Archive archive, long revision) throws IOException {
        long after = timeline(archive);
        return archive.beginTimeline(
                after == 0 ? inTrunk(archive, CLUSTER, "new cluster") : accepted(archive, CLUSTER, 0, 0),
                file(after + 1, revision, false),
                Observation.NONE);
    }

    /** Adds a base to the newest timeline. */
    public Item base(Archive archive, long revision) throws IOException {
        return Check.present(
                archive.putBase(timeline(archive), file(timeline(archive), revision, false), Observation.NONE));
    }

    /** Adds a delta to the newest timeline, with a second between changes. */
    public Item delta(Archive archive, long first, long last) throws IOException {
        return Check.present(delta(archive, timeline(archive), first, last, Observation.NONE));
    }

    @Nullable
    Item delta(Archive archive, long timeline, long first, long last, Observation observed) throws IOException {
        try (DeltaWriter delta = archive.newDelta(temp)) {
            for (long revision = first; revision <= last; revision++) {
                KeyValue pair = new KeyValue(
                        Bytes.utf8("/secret/" + revision), revision, revision, 1, Bytes.utf8("secret " + timeline), 0);
                delta.add(new Change(false, pair, ChronoUnit.NANOS.between(Instant.EPOCH, pass(1))));
            }
            return archive.putDelta(timeline, 0, delta, observed);
        }
    }

    private static long timeline(Archive archive) throws IOException {
        Tip tip = archive.tip();
        return tip == null ? 0 : tip.timeline();
    }

    /** A pruner that goes by these rules, whatever the archive has recorded. */
    static Pruner pruner(Archive archive, Retention retention) {
        return new Pruner(archive, Requests.of(retention, RetentionRequest.Caller.OPERATOR));
    }

    static void trim(Archive archive) throws IOException {
        for (List<String> spare : archive.journal().spare()) {
            for (String name : spare) archive.store().delete(name);
        }
    }

    /** The plan for the last revision. */
    public static Plan latest(Archive archive) throws IOException {
        return archive.plan(new Target.Latest(), 0);
    }

    /** Reads a plan's objects and asserts that they lead to its revision within one history. */
    public void replay(Archive archive, Plan plan) throws IOException {
        Path file = Files.createTempFile(temp, "db", null);
        archive.reader().readBase(plan.base(), file, false, unused -> {});
        ByteBuffer base = ByteBuffer.wrap(Files.readAllBytes(file));
        Files.delete(file);
        long timeline = base.getLong();
        long revision = base.getLong();
        for (Item delta : plan.deltas()) {
            for (Change change : changes(archive.reader().openDelta(delta))) {
                assertThat(change.pair().value().toUtf8()).isEqualTo("secret " + timeline);
                if (change.revision() == revision + 1) revision++;
            }
        }
        assertThat(revision).isGreaterThanOrEqualTo(plan.revision());
    }

    /** Reads a delta to its end and closes it. */
    public static List<Change> changes(DeltaReader reader) throws IOException {
        try (reader) {
            List<Change> changes = new ArrayList<>();
            for (Change change; (change = reader.next()) != null; ) changes.add(change);
            return changes;
        }
    }
}
