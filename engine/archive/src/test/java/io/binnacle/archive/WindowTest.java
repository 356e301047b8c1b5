package io.binnacle.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.archive.RetentionRequest.Caller;
import io.binnacle.archive.catalog.Retention;
import io.binnacle.archive.catalog.Target;
import io.binnacle.archive.journal.Item;
import io.binnacle.archive.journal.Observation;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.objects.MemoryStore;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which moments pruning leaves, also when the clock steps. */
@Tag("slow")
class WindowTest extends ArchiveCase {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Retention ONE_BASE =
            new Retention(NEWEST.policy(), Retention.DEFAULT.deltas(), Duration.ZERO, Duration.ofDays(7));

    private long revision = 1;

    /** Each hour has a delta, a verified base and a pruning. */
    private void run(int hours, RetentionRequest request) throws IOException {
        if (archive.tip() == null) history.begin(archive, 1);
        Pruner pruner = new Pruner(archive, request);
        for (int hour = 0; hour < hours; hour++) {
            history.pass(HOUR.toSeconds() - 3);
            history.delta(archive, revision + 1, revision + 2);
            revision += 2;
            history.base(archive, revision);
            verify();
            pruner.prune();
        }
    }

    private void run(int hours) throws IOException {
        run(hours, RetentionRequest.none(Caller.SERVICE));
    }

    /** For how many of the last hours the deltas and their base are there. */
    private long hoursKept() throws IOException {
        return (revision
                        - Check.present(archive.catalog().current())
                                .spans(unused -> true)
                                .getLast()
                                .from()
                                .last())
                / 2;
    }

    @Test
    void byDefaultEveryMomentOfADayStaysAndNotMuchMore() throws IOException {
        run(24);
        for (int hour = 0; hour < 30; hour++) {
            run(1);
            assertThat(hoursKept()).isBetween(24L, 38L);
        }
        assertThat(archive.plan(new Target.Time(history.now.minus(Duration.ofHours(24))), 0)
                        .revision())
                .isEqualTo(revision - 48);
    }

    @Test
    void deltasDoNotPileUpBehindALimitOnBases() throws IOException {
        run(80, Requests.of(ONE_BASE, Caller.SERVICE));
        assertThat(hoursKept()).isBetween(24L, 38L);
        assertThat(names("v2/Full")).hasSizeLessThan(6);
    }

    @Test
    void aBaseWithOtherUsersStaysAsLongAsItsMoments() throws IOException {
        RetentionRequest request = Requests.of(ONE_BASE, Caller.SERVICE);
        run(1, request);
        Observation users = new Observation(Map.of(), Set.of(), false, 0, 5, null, Bytes.EMPTY);
        Item base = Check.present(archive.putBase(1, history.file(1, revision, false), users));
        run(3, request);
        assertThat(plan(base.last() + 1).base()).isEqualTo(base);
    }

    @Test
    void aClockThatStepsForwardDeletesNothingThatWasDue() throws IOException {
        archive = history.open(new MemoryStore(() -> history.now));
        run(50);
        Item oldest = archive.catalog().items().getFirst();
        history.pass(Duration.ofDays(60).toSeconds());
        new Pruner(archive, RetentionRequest.none(Caller.ONE_OFF)).prune();
        run(2);
        assertThat(hoursKept()).isGreaterThanOrEqualTo(24);
        assertThat(archive.catalog().items()).contains(oldest);
        history.pass(-Duration.ofDays(60).toSeconds());
        run(40);
        assertThat(hoursKept()).isBetween(24L, 42L);
        assertThat(Check.present(archive.catalog().current()).lastSign()).isEqualTo(history.now);
    }

    @Test
    void aBaseDatedByAClockThatSteppedBackDoesNotEndTheWindow() throws IOException {
        run(10);
        history.pass(-Duration.ofDays(60).toSeconds());
        run(1);
        history.pass(Duration.ofDays(60).toSeconds());
        run(1);
        assertThat(hoursKept()).isEqualTo(12);
    }

    @Test
    void aClockThatIsStillBehindDoesNotTakeEarlierBackupsForTheFutures() throws IOException {
        Duration[] lag = {Duration.ZERO};
        archive = history.open(new MemoryStore(() -> history.now.plus(lag[0])));
        run(40);
        history.begin(archive, revision);
        run(2);
        for (Duration next : List.of(Duration.ofDays(60), Duration.ofHours(8))) {
            history.pass(lag[0].minus(next).toSeconds());
            lag[0] = next;
            run(1);
        }
        assertThat(hoursKept()).isEqualTo(4);
    }

    @Test
    void agesAreCountedByTheStoresClockWhileTheWritersIsAhead() throws IOException {
        Duration[] lead = {Duration.ZERO};
        archive = history.open(new MemoryStore(() -> history.now.minus(lead[0])));
        run(3);
        for (int step = 0; step < 3; step++) {
            lead[0] = lead[0].plusDays(30);
            history.pass(Duration.ofDays(30).toSeconds());
            run(1);
        }
        assertThat(hoursKept()).isEqualTo(6);
        assertThat(new Pruner(archive, RetentionRequest.none(Caller.ONE_OFF))
                        .prune()
                        .notes())
                .singleElement()
                .asString()
                .contains("clock is ahead");
    }
}
