package io.binnacle.etcdbrctl.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.Archive;
import io.binnacle.archive.format.Change;
import io.binnacle.archive.format.DeltaWriter;
import io.binnacle.base.Bytes;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Invocation;
import io.binnacle.etcdbrctl.cli.Invocations;
import io.binnacle.etcdbrctl.schedule.SystemScheduler;
import io.binnacle.etcdbrctl.snapshot.BackupFlags;
import io.binnacle.etcdbrctl.source.GrpcSource;
import io.binnacle.etcdbrctl.source.WatchFeed;
import io.binnacle.objects.FolderStore;
import io.binnacle.toolkit.cluster.ClusterFlags;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class CaptureTest {
    private static final long STORED = 10;

    private final Path temp;
    private final Spool spool = new Spool(new SystemScheduler(), Long.MAX_VALUE);
    private final LeaseLedger leases = new LeaseLedger(() -> {});

    CaptureTest(@TempDir Path temp) {
        this.temp = temp;
    }

    private Capture capture(long deltaBytesMax) throws CommandFailure, IOException {
        Invocation call = Invocations.of(
                BackupFlags.flags(),
                Map.of(),
                "--delta-snapshot-period=24h",
                "--delta-snapshot-memory-limit=" + deltaBytesMax);
        Archive archive = new Archive(new FolderStore(temp), Archive.Settings.plain());
        return new Capture(
                new Context(
                        BackupFlags.read(call),
                        new GrpcSource(ClusterFlags.read(call)),
                        new AtomicReference<>(archive),
                        InstantSource.system(),
                        new SystemScheduler(),
                        new Context.Workspace(temp),
                        _ -> {},
                        new AtomicBoolean()),
                spool,
                leases,
                STORED);
    }

    private static WatchFeed.Response response(boolean fragment, long... revisions) {
        return new WatchFeed.Response(
                Arrays.stream(revisions)
                        .mapToObj(at -> new Change(false, new KeyValue(Bytes.utf8("k"), at, at, 1, Bytes.EMPTY, 0), 1))
                        .toList(),
                fragment);
    }

    /** Each batch as "first-last:changes". */
    private List<String> batches() throws Exception {
        List<String> all = new ArrayList<>();
        for (Batch batch; (batch = spool.take()) != null; batch.close()) {
            DeltaWriter delta = batch.delta();
            all.add(delta == null ? "idle" : delta.first() + "-" + delta.last() + ":" + delta.events());
        }
        return all;
    }

    private static Batch.Mark mark(long revision) {
        return new Batch.Mark(revision, Instant.EPOCH, LeaseLedger.Update.NONE, 0, 0, 1, List.of(), null, 0);
    }

    @Test
    void neitherTheSizeLimitNorAMarkSplitsARevision() throws Exception {
        try (Capture capture = capture(1)) {
            capture.accept(response(true, 10, 11, 12));
            capture.mark(mark(12));
            capture.accept(response(true, 12));
            capture.accept(response(false, 12, 13));
        }
        assertThat(batches()).containsExactly("11-11:1", "12-12:3", "13-13:1");
    }

    @Test
    void aConnectionThatEndsAmongFragmentsLosesOnlyThose() throws Exception {
        try (Capture capture = capture(1 << 20)) {
            capture.accept(response(false, 11, 12));
            capture.accept(response(true, 13));
        }
        assertThat(batches()).containsExactly("11-12:2");
    }

    @Test
    void aSilentWatchIsIdleOnlyIfTheClusterIs() throws Exception {
        try (Capture capture = capture(1 << 20)) {
            capture.mark(mark(STORED));
            capture.mark(mark(STORED + 1));
            assertThat(capture.behind()).isTrue();
        }
        assertThat(batches()).containsExactly("idle");
    }

    @Test
    void aSkippedRevisionEndsTheCapture() throws Exception {
        try (Capture capture = capture(1 << 20)) {
            assertThatThrownBy(() -> capture.accept(response(false, 11, 13))).hasMessageContaining("from 11 to 13");
        }
        assertThat(batches()).containsExactly("11-11:1");
    }

    @Test
    void aFullSpoolStopsGrowing() throws Exception {
        try (Capture capture = capture(1)) {
            capture.accept(response(false, LongStream.rangeClosed(11, 1000).toArray()));
            assertThat(spool.hasRoom()).isFalse();
        }
        assertThat(batches()).hasSize(129).endsWith("139-1000:862");
    }

    @Test
    void lateChangesAreDatedByTheFirstReadThatSawThem() {
        EventTimes times = new EventTimes();
        times.sighted(5, 100);
        times.sighted(5, 150);
        times.sighted(7, 200);
        assertThat(LongStream.rangeClosed(4, 8).map(revision -> times.date(revision, 900)))
                .containsExactly(100L, 100L, 200L, 200L, 900L);
        assertThat(times.date(9, 800)).as("after the clock went back").isEqualTo(900);
    }

    @Test
    void timesFollowAClockThatIsSetBack() {
        EventTimes times = new EventTimes();
        times.date(2, TimeUnit.HOURS.toNanos(2));
        assertThat(times.date(3, 900)).isEqualTo(900);
    }

    @Test
    void theLeasesAreCalledCompleteOnlyWhenAllTheirTimesAreKnown() {
        long[] both = {1, 2};
        Set<Long> ended = leases.listed(both);
        leases.learned(leases.unasked(), 60);
        assertThat(leases.news(both, ended)).isEqualTo(new LeaseLedger.Update(Map.of(1L, 60L), Set.of(), false));
        leases.learned(leases.unasked(), 70);
        assertThat(leases.news(both, leases.listed(both)))
                .isEqualTo(new LeaseLedger.Update(Map.of(1L, 60L, 2L, 70L), Set.of(), true));
        long[] one = {2};
        assertThat(leases.news(one, leases.listed(one))).isEqualTo(new LeaseLedger.Update(Map.of(), Set.of(1L), false));
    }
}
