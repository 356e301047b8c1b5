package io.binnacle.prove;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.prove.ProofProgress.Part;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ProofProgressTest {
    @Test
    void aLaterRunDoesOnlyWhatHasNotHeld(@TempDir Path temp) throws Exception {
        Path file = temp.resolve("progress");
        new ProofProgress(file).add(new Part(5, 2), "aaa", true);
        new ProofProgress(file).add(new Part(0, 1), "bbb", true);

        ProofProgress resumed = new ProofProgress(file);

        assertThat(resumed.done()).isEqualTo(3);
        assertThat(resumed.commits()).isEqualTo("aaa, bbb");
        assertThat(resumed.missing(6, 3)).containsExactly(new Part(1, 3), new Part(4, 1), new Part(7, 2));
        assertThat(resumed.verdict(1, 9)).isEqualTo("holds so far, 3 of 9");
    }

    @Test
    void aPartThatHoldsOnlyWhenRepeatedIsNamed(@TempDir Path temp) throws Exception {
        Path file = temp.resolve("progress");
        new ProofProgress(file).add(new Part(0, 10), "aaa", true);
        assertThat(new ProofProgress(file).verdict(1, 10)).isEqualTo("holds");

        new ProofProgress(file).add(new Part(10, 10), "aaa", false);
        assertThat(new ProofProgress(file).missing(10, 10)).containsExactly(new Part(10, 10));

        new ProofProgress(file).add(new Part(10, 10), "aaa", true);
        assertThat(new ProofProgress(file).verdict(1, 20)).isEqualTo("holds after a repeat (seed 11)");
    }
}
