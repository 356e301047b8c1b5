package io.binnacle.console.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.archive.history.ChangeLogEntry;
import io.binnacle.base.Bytes;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What keeps the console small, and gentle to a cluster. */
@Tag("slow")
class BoundsTest {
    @Test
    void theJournalDropsItsOldestRevisionsWhole() {
        EditJournal journal = new EditJournal();
        journal.restart(1);
        Stat gone = Stat.absent(Bytes.utf8("key"));
        for (int at = 0; at < 3 * EditJournal.EDITS_MAX; at++) {
            journal.add(new Edit(2 + at / 7, ChangeLogEntry.Kind.DELETED, gone, null, 0));
        }
        List<Edit> kept = journal.between(1, Long.MAX_VALUE);
        assertThat(kept.size()).isBetween(EditJournal.EDITS_MAX * 3 / 4, EditJournal.EDITS_MAX);
        assertThat(journal.between(1, journal.start() + 1)).hasSize(7);
    }

    @Test
    void scansTogetherRestAsLongAsTheirRequestsTake() throws Exception {
        ScanThrottle pace = new ScanThrottle();
        List<Long> times = new CopyOnWriteArrayList<>();
        Callable<Boolean> scan = () -> pace.run(() -> {
            long began = System.nanoTime();
            times.add(began);
            while (System.nanoTime() - began < 10_000_000) Thread.onSpinWait();
            return times.add(System.nanoTime());
        });
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Boolean> one : threads.invokeAll(Collections.nCopies(4, scan))) one.get();
        }
        for (int at = 2; at < times.size(); at += 2) {
            assertThat(times.get(at) - times.get(at - 1)).isGreaterThanOrEqualTo(10_000_000);
        }
    }

    @Test
    void workThatNobodyAsksForAnyMoreIsCancelledAndItsResultDisposedOf() throws IOException {
        List<String> disposed = new CopyOnWriteArrayList<>();
        CompletableFuture<Boolean> ended = new CompletableFuture<>();
        long minute = TimeUnit.MINUTES.toNanos(1);
        try (Jobs<String> jobs = new Jobs<>(1, disposed::add)) {
            assertThatThrownBy(() -> jobs.await(1, "endless", 0, progress -> {
                        try {
                            for (long step = 0; ; step++, LockSupport.parkNanos(1_000_000)) progress.set(step, 0);
                        } finally {
                            ended.complete(true);
                        }
                    }))
                    .isInstanceOf(Preparing.class);
            assertThat(jobs.await(2, "quick", minute, _ -> "two")).isEqualTo("two");
            assertThat(ended).succeedsWithin(Duration.ofNanos(minute));
            assertThat(jobs.await(2, "quick", minute, _ -> "again")).isEqualTo("two");
            jobs.await(3, "quick", minute, _ -> "three");
            assertThat(disposed).containsExactly("two");
        }
        assertThat(disposed).containsExactly("two", "three");
    }
}
