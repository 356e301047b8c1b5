package io.binnacle.etcdbrctl.sidecar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.command.CommandFailure;
import io.binnacle.command.FlagValues;
import io.binnacle.command.Invocation;
import io.binnacle.command.Program;
import io.binnacle.etcdbrctl.cli.Invocations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class ConfigFileTest {
    private final Path file;

    ConfigFileTest(@TempDir Path folder) {
        file = folder.resolve("config.yaml");
    }

    private FlagValues read(String text, String... flags) throws IOException, CommandFailure {
        List<String> words = new ArrayList<>(List.of(flags));
        words.add("--config-file=" + Files.writeString(file, text));
        Invocation call = Program.parse(ServerCommand.command(), words, Invocations.console(Map.of()));
        ConfigFile.apply(call);
        return call.flags();
    }

    @Test
    void theFileReplacesTheFlagsItCouldSetAndLeavesTheOthers() throws Exception {
        String text = """
            \uFEFFetcdConnectionConfig:
              endpoints: [one, two]
            restorationConfig: {MaxTxnOps: 5, embeddedEtcdQuotaBytes: 10000000000, skipHashCheck: yes}
            secondarySnapstoreConfig: {StoreConfig: {container: second}}
            healthConfig:
            unknown: {key: 1}
            """.replace("\n", "\r\n");
        FlagValues flags = read(text, "--endpoints=three", "--server-port=1", "--empty-start=never");

        assertThat(Stream.of(
                                "endpoints",
                                "max-txn-ops",
                                "embedded-etcd-quota-bytes",
                                "skip-hash-check",
                                "secondary-store-container",
                                "server-port",
                                "empty-start")
                        .map(flags::text))
                .containsExactly("[one,two]", "5", "10000000000", "true", "second", "8080", "never");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        serverConfig: {port: many}   | serverConfig.port: strconv.ParseUint
        serverConfig: {port: [1, 2]} | serverConfig.port: expected a single value
        serverConfig: 8080           | expected keys and values at serverConfig
        just a sentence              | expected keys and values at the top
        """)
    void aWrongValueNamesItsKey(String text, String complaint) {
        assertThatThrownBy(() -> read(text)).hasMessageContaining(complaint);
    }
}
