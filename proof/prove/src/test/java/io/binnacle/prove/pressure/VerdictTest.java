package io.binnacle.prove.pressure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.api.mvccpb.Event;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.pressure.Role.Pace;
import io.binnacle.prove.pressure.Tally.WrongResponse;
import io.grpc.Status.Code;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class VerdictTest {
    private static final Optional<String> UP = Optional.empty();
    private static final Optional<String> KILLED = Optional.of("killed");

    private static Tally tally(int served, IOException... failures) {
        return tally(Pace.FAST, served, failures);
    }

    private static Tally timed(Pace pace, long... millis) {
        Tally tally = new Tally(pace);
        for (long each : millis) tally.serve(Duration.ofMillis(each));
        return tally;
    }

    private static Tally tally(Pace pace, int served, IOException... failures) {
        Tally tally = new Tally(pace);
        for (int call = 0; call < served; call++) tally.count(() -> {});
        for (IOException failure : failures) {
            tally.count(() -> {
                throw failure;
            });
        }
        return tally;
    }

    private static Outcome outcome(Tally role, long lightMillis, Optional<String> outage) {
        var tallies = Map.of("role", role, Outcome.LIGHT, tally(1));
        return new Outcome(tallies, Duration.ZERO, new LightClient.Wait("a put", lightMillis), outage, false, "");
    }

    @Test
    void aRefusalFailsOnlyWhereEtcdServedMoreButAWrongResponseAlways() {
        IOException refused = new IOException("refused");
        assertThat(tally(1, refused).shortfall(tally(2), true)).isPresent();
        assertThat(tally(1, refused).shortfall(tally(1, refused), true)).isEmpty();
        assertThat(tally(1, new WrongResponse("other value")).shortfall(tally(0), true))
                .isPresent();
    }

    @Test
    void aClosedConnectionFailsAlthoughEveryCallWasServed() {
        Tally closed = tally(2);
        closed.loseConnection();
        assertThat(closed.shortfall(tally(2), true)).isPresent();
    }

    @Test
    void theLightClientMayBeASecondLaterThanOnAnEtcdThatStaysUp() {
        Outcome etcd = outcome(tally(1), 200, UP);
        assertThat(outcome(tally(1), 1200, UP).shortfalls(etcd, 512)).isEmpty();
        assertThat(outcome(tally(1), 1201, UP).shortfalls(etcd, 512)).hasSize(1);
    }

    @Test
    void whereEtcdIsKilledTheServerMayBeLateButMustStayUp() {
        Outcome etcd = outcome(tally(0), 200, KILLED);
        assertThat(outcome(tally(0), 5000, UP).shortfalls(etcd, 512)).isEmpty();
        assertThat(outcome(tally(0), 200, KILLED).shortfalls(etcd, 512)).containsExactly("did not stay up: killed");
    }

    @Test
    void aClosedReaderFailsEvenWhereEtcdIsKilled() {
        Outcome etcd = outcome(tally(0), 200, KILLED);
        Outcome closed = new Outcome(etcd.tallies(), Duration.ZERO, etcd.longest(), UP, true, "");
        assertThat(closed.shortfalls(etcd, 512)).containsExactly("closed a client that was reading or sending");
    }

    @Test
    void belowTheChartsLimitTheServerMayBeLateAndRefuseClearlyButNotFailOtherwise() {
        Outcome etcd = outcome(tally(2), 200, UP);
        Outcome refusing = outcome(tally(1, Tally.failure(Code.UNKNOWN, "etcdserver: too many requests")), 5000, UP);
        assertThat(refusing.shortfalls(etcd, 511)).isEmpty();
        assertThat(refusing.shortfalls(etcd, 512)).hasSize(2);
        for (IOException unclear : List.of(
                Tally.failure(Code.UNAVAILABLE, "io exception"),
                Tally.failure(Code.RESOURCE_EXHAUSTED, "gRPC message exceeds maximum size 4194304"),
                new IOException("the lease ended"),
                new WrongResponse("other value"))) {
            assertThat(outcome(tally(1, unclear), 200, UP).shortfalls(etcd, 256))
                    .hasSize(1);
        }
        assertThat(outcome(tally(2), 200, KILLED).shortfalls(etcd, 256)).hasSize(1);
    }

    @Test
    void onlyAClientThatHasPausedMayBeClosedAndFromTheChartsLimitOnOnlyWhereEtcdDidTheSame() {
        IOException closed = new IOException("closed");
        Tally paused = tally(Pace.PAUSED, 0, closed);
        Tally slow = tally(Pace.SLOW, 0, closed);
        List.of(paused, slow).forEach(Tally::loseConnection);
        assertThat(paused.shortfall(tally(1), false)).isEmpty();
        assertThat(paused.shortfall(tally(1), true)).isPresent();
        assertThat(paused.shortfall(paused, true)).isEmpty();
        assertThat(slow.shortfall(slow, false)).isPresent();
    }

    @Test
    void aDistantWriterMayNeedNoMoreRoundTripsThanOnEtcdAndSlowOnesMustNotQueue() {
        Tally distant = timed(Pace.DISTANT, 820, 410);
        assertThat(timed(Pace.DISTANT, 2000, 450).shortfall(distant, true)).isEmpty();
        assertThat(timed(Pace.DISTANT, 820, 810).shortfall(distant, true)).isPresent();
        Tally slow = timed(Pace.ALWAYS_SLOW, 5000, 5100);
        assertThat(timed(Pace.ALWAYS_SLOW, 6000, 7000).shortfall(slow, true)).isEmpty();
        Tally queued = timed(Pace.ALWAYS_SLOW, 5000, 10_000);
        assertThat(queued.shortfall(slow, true)).isPresent();
        assertThat(queued.shortfall(slow, false)).isEmpty();
    }

    @Test
    void aWriteThatCannotBeReadBackFailsAtAnyLimit() {
        Tally lost = tally(1);
        lost.require(() -> {
            throw new Tally.Refusal("etcdserver: request timed out");
        });
        assertThat(lost.shortfall(tally(0), false)).isPresent();
    }

    @Test
    void onlyACompactionExcusesAMissingPreviousValueAndNothingAWrongEvent() throws WrongResponse {
        Script script = new Script("k");
        script.put(0, 1, 10);
        script.put(0, 1, 10);
        var first = KeyValue.newBuilder().setKey(Kv.bytes("k0")).setValue(Group.value(0, 10));
        var second = first.clone().setValue(Group.value(1, 10)).setModRevision(3);
        Event bare = Event.newBuilder().setKv(second).build();

        script.check(1, bare.toBuilder().setPrevKv(first).build(), true, 0);
        script.check(1, bare, true, 3);
        assertThatThrownBy(() -> script.check(1, bare, true, 2)).hasMessageContaining("lacks its previous value");
        Event wrong = bare.toBuilder().setPrevKv(second).build();
        assertThatThrownBy(() -> script.check(1, wrong, true, 3)).hasMessageContaining("wrong previous value");
        assertThatThrownBy(() -> script.check(0, bare, false, 3)).hasMessageContaining("is not what write 0 did");
    }
}
