package io.binnacle.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.v3electionpb.LeaderRequest;
import io.binnacle.api.v3electionpb.LeaderResponse;
import io.binnacle.base.Bytes;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.Status;
import io.binnacle.sim.world.ClientCall;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Replies;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** An election observer resumes after a compaction overtakes it. */
class SlowObserverTest {

    /** Records the leaders and their proclaimed values. */
    private static final class Observer implements Replies {
        private final List<LeaderResponse> heard = new ArrayList<>();
        private long busyNanos;
        private @Nullable Status end;

        @Override
        public long message(Bytes message) {
            heard.add(Replies.parse(message, LeaderResponse.parser()));
            return busyNanos;
        }

        @Override
        public void ended(Status status) {
            end = status;
        }

        private String last() {
            return heard.isEmpty()
                    ? ""
                    : heard.getLast().getKv().getValue().substring(0, 4).toStringUtf8();
        }
    }

    @Test
    void anObserverThatReadsSlowlyHearsTheLatestProclamationThoughThoseBeforeItAreCompacted() throws Exception {
        Script script = new Script(72, 1, 10_000);
        Host host = script.hosts.getFirst();
        String text = "x".repeat(1000);
        script.put(host, "e/1", "0000" + text);
        Observer observer = new Observer();
        observer.busyNanos = 10 * Script.SECOND;
        ClientCall call = host.call(
                script.link(2, host), "/v3electionpb.Election/Observe", Metadata.EMPTY, Long.MAX_VALUE, observer);
        if (call == null) throw new AssertionError("no connection");
        call.send(Bytes.of(
                LeaderRequest.newBuilder().setName(Script.utf8("e")).build().toByteArray()));
        script.until("the leader is known", () -> !observer.heard.isEmpty());
        long revision = 0;
        for (int at = 1; at <= 300; at++) revision = script.put(host, "e/1", "%04d%s".formatted(at, text));
        script.compact(host, revision);
        observer.busyNanos = 0;

        script.until(
                "it hears the latest, or nothing any more",
                () -> observer.end != null || observer.last().equals("0300"));

        assertThat(observer.end).isNull();
        script.put(host, "e/1", "0301" + text);
        script.until("it hears what follows", () -> observer.last().equals("0301"));
        assertThat(observer.heard)
                .extracting(leader -> leader.getKv().getModRevision())
                .isSorted()
                .doesNotHaveDuplicates();
    }
}
