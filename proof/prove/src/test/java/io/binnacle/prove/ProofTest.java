package io.binnacle.prove;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ProofTest {
    private final List<String> told = new ArrayList<>();

    @Test
    void aChunkWithoutAFailureHolds() {
        assertThat(Proof.judge(_ -> Optional.empty(), told::add)).isEmpty();
        assertThat(told).isEmpty();
    }

    @Test
    void aFailureThatIsOnlyToldFailsTheChunk() {
        Proof.Chunk chunk = failed -> {
            failed.accept("late");
            return Optional.empty();
        };

        assertThat(Proof.judge(chunk, told::add)).contains("late");
        assertThat(told).containsExactly("late");
    }

    @Test
    void aFailureThatIsReturnedIsTold() {
        assertThat(Proof.judge(_ -> Optional.of("lost"), told::add)).contains("lost");
        assertThat(told).containsExactly("lost");
    }

    @Test
    void anExceptionIsAFailure() {
        Proof.Chunk chunk = _ -> {
            throw new IOException("no space");
        };

        assertThat(Proof.judge(chunk, told::add)).contains("it threw java.io.IOException: no space");
        assertThat(told).hasSize(1);
    }
}
