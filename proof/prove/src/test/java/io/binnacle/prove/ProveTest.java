package io.binnacle.prove;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.prove.process.ToolRun;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ProveTest {
    @Test
    void aSecondProofsNameIsRefused() {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<String> prove = List.of(java, "-cp", System.getProperty("java.class.path"), Prove.class.getName());

        ToolRun run = ToolRun.of(prove, "golden", "damage", "--no-record", "--minutes", "0");

        assertThat(run.exit()).isEqualTo(2);
        assertThat(run.stderr()).contains("usage: bin/prove");
    }
}
