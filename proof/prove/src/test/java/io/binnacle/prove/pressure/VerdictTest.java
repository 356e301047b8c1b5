package io.binnacle.prove.pressure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.api.mvccpb.Event;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.pressure.Tally.WrongResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class VerdictTest {
    private static final Optional<String> UP = Optional.empty();
    private static final Optional<String> KILLED = Optional.of("killed");

    private static Tally tally(int served, IOException... failures) {
        Tally tally = new Tally();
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
        assertThat(tally(1, refused).shortfall(tally(2))).isPresent();
        assertThat(tally(1, refused).shortfall(tally(1, refused))).isEmpty();
        assertThat(tally(1, new WrongResponse("other value")).shortfall(tally(0)))
                .isPresent();
    }

    @Test
    void aClosedConnectionFailsAlthoughEveryCallWasServed() {
        Tally closed = tally(2);
        closed.loseConnection();
        assertThat(closed.shortfall(tally(2))).isPresent();
    }

    @Test
    void theLightClientMayBeASecondLaterThanOnAnEtcdThatStaysUp() {
        Outcome etcd = outcome(tally(1), 200, UP);
        assertThat(outcome(tally(1), 1200, UP).shortfalls(etcd)).isEmpty();
        assertThat(outcome(tally(1), 1201, UP).shortfalls(etcd)).hasSize(1);
    }

    @Test
    void whereEtcdIsKilledTheServerMayBeLateButMustStayUp() {
        Outcome etcd = outcome(tally(0), 200, KILLED);
        assertThat(outcome(tally(0), 5000, UP).shortfalls(etcd)).isEmpty();
        assertThat(outcome(tally(0), 200, KILLED).shortfalls(etcd)).containsExactly("did not stay up: killed");
    }

    @Test
    void aClosedReaderFailsEvenWhereEtcdIsKilled() {
        Outcome etcd = outcome(tally(0), 200, KILLED);
        Outcome closed = new Outcome(etcd.tallies(), Duration.ZERO, etcd.longest(), UP, true, "");
        assertThat(closed.shortfalls(etcd)).containsExactly("closed a client that was reading or sending");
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
