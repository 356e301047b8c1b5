package io.binnacle.prove.twins;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class TwinObservationTest {

    @Test
    void aStrangerFailsEvenWhereEtcdDidNotServeAndIsNamedBesideTheLostWrites() {
        assertThat(observed(0, "m1 is a stranger").violation(Optional.empty())).isPresent();
        assertThat(observed(7, "m1 is a stranger").violation(Optional.empty()))
                .contains("founded: 7 writes lost, and m1 is a stranger");
        assertThat(observed(0, "").violation(Optional.empty())).isEmpty();
    }

    private static TwinObservation observed(int lost, String stranger) {
        return new TwinObservation("founded", "", lost, stranger, Duration.ZERO, Duration.ZERO, "");
    }
}
