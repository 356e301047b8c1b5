package io.binnacle.prove;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CommandProofTest {
    @TempDir
    Path folder;

    private Optional<String> run(String script) throws IOException {
        return CommandProof.run("/bin/sh " + Files.writeString(folder.resolve("script"), script));
    }

    @Test
    void aFailureNamesThePartsThatFailed() throws IOException {
        assertThat(run("echo 'stop: holds'; echo 'drill: FAILED: late'; echo 'violations in seeds [7]'; exit 1"))
                .contains("drill: FAILED; violations in seeds [7]");
    }

    @Test
    void theExitCodeGivesTheVerdict() throws IOException {
        assertThat(run("true")).isEmpty();
        assertThat(run("exit 3").orElseThrow()).endsWith(" ended with 3");
    }
}
