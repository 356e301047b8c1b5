package io.binnacle.toolkit.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.archive.format.Keyring;
import io.binnacle.command.Console;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class KeyCommandTest {
    @TempDir
    Path home;

    private Instant now = Instant.EPOCH;

    private KeyCommand keyCommand(String line, Duration timeout) {
        Console console =
                Console.detached(Map.of("PATH", System.getenv("PATH")), home, OutputStream.nullOutputStream());
        return new KeyCommand("--flag", line, console, timeout, () -> now);
    }

    @Test
    void aKeyCommandIsBoundedKeepsItsSecretsAndRunsAgainLater() throws IOException {
        Duration patient = Duration.ofMinutes(5);
        assertThatThrownBy(keyCommand("echo hunter2; exit 3", patient)::keys)
                .hasMessageContaining("exit code 3")
                .hasMessageNotContaining("hunter2");
        assertThatThrownBy(keyCommand("yes", patient)::keys).hasMessageContaining("more than 64 KiB");
        assertThatThrownBy(keyCommand("exec sleep 600", Duration.ofMillis(10))::keys)
                .hasMessageContaining("did not finish");
        KeyCommand command = keyCommand("cat keys", patient);
        Files.writeString(home.resolve("keys"), "a".repeat(64));
        Keyring first = command.keys();
        Files.writeString(home.resolve("keys"), "b".repeat(64));
        assertThat(command.keys()).isSameAs(first);
        now = now.plus(KeyCommand.AGE_MAX);
        assertThat(command.keys().currentId())
                .isEqualTo(Keyring.parse("b".repeat(64), "the test").currentId());
    }
}
