package io.binnacle.proxy.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.ResponseHeader;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StreamProgressTest {

    private final List<String> sent = new ArrayList<>();
    private final StreamProgress progress = new StreamProgress(response ->
            sent.add(response.getWatchId() + " at " + response.getHeader().getRevision()));

    StreamProgressTest() {
        progress.asked(List.of(0L, 1L, 2L));
        reach(0, 10);
        reach(1, 11);
    }

    private void reach(long watcher, long revision) {
        progress.reached(
                watcher, ResponseHeader.newBuilder().setRevision(revision).build());
    }

    @Test
    void theStreamIsAsFarAsItsSlowestWatcher() {
        reach(2, 12);

        assertThat(sent).containsExactly("-1 at 10");
    }

    @Test
    void noNotificationFallsBehindAnEventThatWasSentMeanwhile() {
        progress.sends(1, 12);
        reach(2, 12);

        assertThat(sent).containsExactly("0 at 10", "2 at 12");
    }

    @Test
    void aWatcherThatWasCreatedMeanwhileIsNotToldOfProgressThatItHasNotMade() {
        progress.added();
        reach(2, 12);

        assertThat(sent).containsExactly("0 at 10", "1 at 11", "2 at 12");
    }

    @Test
    void theAnswerDoesNotWaitForAWatcherThatHasEnded() {
        progress.removed(2);

        assertThat(sent).containsExactly("-1 at 10");
    }
}
