package io.binnacle.prove;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class CommandProofTest {
    @TempDir
    Path folder;

    private final List<String> told = new CopyOnWriteArrayList<>();

    private Optional<String> run(String script) throws IOException {
        return run(script, told::add);
    }

    private Optional<String> run(String script, Consumer<String> failed) throws IOException {
        return CommandProof.run("/bin/sh " + Files.writeString(folder.resolve("script"), script), failed);
    }

    @Test
    void eachFailureIsToldOnce() throws IOException {
        assertThat(run("echo 'stop: holds'; echo 'drill: FAILED: late'; echo 'seed 7: FAILED: a write is"
                        + " lost'; exit 1"))
                .isEmpty();
        assertThat(told).containsExactly("drill: FAILED: late", "seed 7: FAILED: a write is lost");
    }

    @Test
    @Timeout(30)
    void aFailureIsToldWhileTheCommandStillRuns() throws IOException {
        Path running = Files.createFile(folder.resolve("running"));
        String script = "echo 'drill: FAILED: late'; while [ -e " + running + " ]; do sleep 0.01; done";
        var _ = run(script, _ -> assertThat(running.toFile().delete()).isTrue());

        assertThat(running).doesNotExist();
    }

    @Test
    void failuresBeyondTheTenthAreCounted() throws IOException {
        assertThat(run("for n in $(seq 13); do echo \"seed $n: FAILED: late\"; done; exit 1")
                        .orElseThrow())
                .startsWith("3 more failures");
        assertThat(told).hasSize(10);
    }

    @Test
    @Timeout(30)
    void aFailureThatCannotBeToldEndsTheCommand() {
        assertThatThrownBy(() -> run("exec yes 'drill: FAILED: late'", _ -> {
                    throw new IllegalArgumentException("a row is out of shape");
                }))
                .hasRootCauseMessage("a row is out of shape");
    }

    @Test
    void theExitCodeGivesTheVerdict() throws IOException {
        assertThat(run("true")).isEmpty();
        assertThat(run("exit 3").orElseThrow()).endsWith(" ended with 3");
    }
}
