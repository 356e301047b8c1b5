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
        new ProofProgress(file).add(new Part(5, 2), "aaa");
        new ProofProgress(file).add(new Part(0, 1), "bbb");

        ProofProgress resumed = new ProofProgress(file);

        assertThat(resumed.done()).isEqualTo(3);
        assertThat(resumed.commits()).isEqualTo("aaa, bbb");
        assertThat(resumed.missing(6, 3)).containsExactly(new Part(1, 3), new Part(4, 1), new Part(7, 2));
    }
}
