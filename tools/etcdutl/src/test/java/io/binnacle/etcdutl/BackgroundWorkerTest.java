package io.binnacle.etcdutl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class BackgroundWorkerTest {

    @Test
    void whatFailedIsToldOnceAndNotCoveredByItsOwnEnd() {
        assertThatThrownBy(() -> {
                    try (BackgroundWorker syncs = new BackgroundWorker("syncs")) {
                        syncs.begin(() -> {
                            throw new IOException("the disk lost a page");
                        });
                        syncs.begin(() -> {});
                    }
                })
                .isInstanceOf(IOException.class)
                .hasMessage("the disk lost a page");
    }

    @Test
    void theEndWaitsAndFailsIfTheLastWorkDid() {
        assertThatThrownBy(() -> {
                    try (BackgroundWorker syncs = new BackgroundWorker("syncs")) {
                        syncs.begin(() -> {
                            throw new IOException("the disk lost a page");
                        });
                    }
                })
                .isInstanceOf(IOException.class)
                .hasMessage("the disk lost a page");
    }

    @Test
    void tasksRunOneAfterAnother() throws IOException {
        List<Integer> done = new ArrayList<>();
        CountDownLatch begun = new CountDownLatch(1);
        try (BackgroundWorker sums = new BackgroundWorker("sums")) {
            sums.begin(() -> awaitUninterrupted(begun));
            assertThat(sums.isBusy()).isTrue();
            begun.countDown();
            for (int number = 0; number < 100; number++) {
                int each = number;
                sums.begin(() -> done.add(each));
            }
            sums.await();
            assertThat(sums.isBusy()).isFalse();
            assertThat(done).hasSize(100).isSorted();
        }
    }

    private static void awaitUninterrupted(CountDownLatch latch) throws IOException {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IOException(e);
        }
    }
}
