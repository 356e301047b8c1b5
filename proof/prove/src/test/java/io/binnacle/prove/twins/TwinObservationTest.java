package io.binnacle.prove.twins;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.prove.twins.TwinObservation.Violation;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class TwinObservationTest {

    @Test
    void aStrangerFailsEvenWhereEtcdDidNotServeAndIsNamedBesideTheLostWrites() {
        assertThat(observed(0, "m1 is a stranger").violation(Optional.empty())).isPresent();
        assertThat(observed(7, "m1 is a stranger").violation(Optional.empty()))
                .map(Violation::text)
                .contains("founded: 7 writes lost, and m1 is a stranger");
        assertThat(observed(0, "").violation(Optional.empty())).isEmpty();
    }

    @Test
    void aSlowStepDoesNotHideALaterLoss() {
        TwinObservation slow = new TwinObservation("joined", "", 0, "", Duration.ofSeconds(6), Duration.ZERO, "");
        Stream<Violation> found = Stream.of(slow, observed(7, ""), slow, observed(3, ""))
                .map(ours -> ours.violation(Optional.of(observed(0, ""))).orElseThrow());

        assertThat(Violation.worst(found)).map(Violation::text).contains("founded: 7 writes lost");
    }

    private static TwinObservation observed(int lost, String stranger) {
        return new TwinObservation("founded", "", lost, stranger, Duration.ZERO, Duration.ZERO, "");
    }
}
