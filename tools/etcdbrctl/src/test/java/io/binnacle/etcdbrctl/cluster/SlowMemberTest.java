package io.binnacle.etcdbrctl.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.base.Bytes;
import io.binnacle.base.TimeLimit;
import io.binnacle.etcdbrctl.cli.Invocations;
import io.binnacle.etcdbrctl.source.GrpcSource;
import io.binnacle.etcdbrctl.source.MemberConnection;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.CallKind;
import io.binnacle.rpc.CallReceiver;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.Status;
import io.binnacle.rpc.netty.TestServer;
import io.binnacle.toolkit.cluster.ClusterConnection;
import io.binnacle.toolkit.cluster.ClusterFlags;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A member that sends its snapshot in parts, which together take longer than the limit. */
@Tag("slow")
final class SlowMemberTest {
    private static final int PARTS = 60;
    private static final long PART_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long LIMIT_NANOS = TimeUnit.SECONDS.toNanos(1);

    @Test
    void aSlowButSteadySnapshotArrives() throws Exception {
        assertThat(fetch(false, PARTS)).isEqualTo(PARTS);
    }

    @Test
    void aStalledSnapshotEnds() {
        assertThatThrownBy(() -> fetch(false, 2)).hasMessageContaining("has sent nothing for 1s");
    }

    @Test
    void aLimitThatWasGivenHoldsForTheWholeSnapshot() {
        assertThatThrownBy(() -> fetch(true, PARTS)).hasMessageContaining("a longer --etcd-snapshot-timeout");
    }

    /** Returns how many parts have arrived. */
    private static int fetch(boolean fixed, int stallsAfter) throws Exception {
        List<RpcMethod> methods = List.of(
                new RpcMethod("etcdserverpb.Watch", "Watch", CallKind.BIDI, call -> new Sender(call, 0)),
                new RpcMethod(
                        "etcdserverpb.Maintenance",
                        "Snapshot",
                        CallKind.SERVER_STREAM,
                        call -> new Sender(call, stallsAfter)));
        try (TestServer server = new TestServer()) {
            server.serve(server.builder().methods(methods));
            List<String> urls = List.of("http://127.0.0.1:" + server.port());
            ClusterConnection usual =
                    ClusterFlags.read(Invocations.of(ClusterFlags.flags(), Map.of(), "--endpoints=" + urls.getFirst()));
            TimeLimit limit = new TimeLimit(LIMIT_NANOS, fixed);
            var cluster = new ClusterConnection(urls, urls, usual.identity(), usual.callNanos(), limit, limit);
            AtomicInteger parts = new AtomicInteger();
            try (MemberConnection member = new GrpcSource(cluster).open(urls.getFirst())) {
                member.snapshot((_, _) -> parts.incrementAndGet());
            }
            return parts.get();
        }
    }

    private record Sender(Call call, int stallsAfter) implements CallReceiver {
        @Override
        public void message(Bytes request) {
            sendAfter(0);
        }

        private void sendAfter(int sent) {
            if (call.ended()) return;
            if (sent == PARTS) {
                call.finish(Status.OK);
            } else if (sent < stallsAfter) {
                call.send(Bytes.EMPTY);
                var _ = call.loop().schedule(() -> sendAfter(sent + 1), PART_NANOS);
            }
        }

        @Override
        public void cancelled(Status why) {}
    }
}
