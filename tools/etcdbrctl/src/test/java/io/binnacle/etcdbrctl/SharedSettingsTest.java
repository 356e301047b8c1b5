package io.binnacle.etcdbrctl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.base.Check;
import io.binnacle.command.Command;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Console;
import io.binnacle.command.FlagValues;
import io.binnacle.command.Invocation;
import io.binnacle.command.Program;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the commands take from a host whose backup service has a store, a key and a login. */
final class SharedSettingsTest {
    private final Path host;
    private final Path settings;
    private final Map<String, String> environment = new HashMap<>();
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    SharedSettingsTest(@TempDir Path host) throws IOException {
        this.host = host;
        settings = Files.createDirectories(host.resolve("etc/etcd")).resolve("etcdbrctl.env");
        Files.writeString(settings, """
            #ETCDBRCTL_FLAGS=--store=/old
            ETCDBRCTL_FLAGS=--store s3://b/main --keep-daily=14 -e https://a:1,https://b:1 \\
              --encryption-key-command='cat "/a key"' --etcd-username=root --etcd-password=hunter2
            ETCDCTL_CACERT = /ca.pem
            AWS_PROFILE="for \\"backups\\""
            """);
    }

    private Invocation complete(String name, String... words) throws CommandFailure {
        Command root = CommandTable.root();
        Console console = Console.detached(environment, host, printed);
        List<String> line = Stream.concat(Stream.of(words), Stream.of("--host-root=" + host))
                .toList();
        Invocation call = Program.parse(Check.present(root.find(name, List.of(name))), line, console);
        Invocation completed = SharedSettings.complete(call);
        console.err().flush();
        return completed;
    }

    @Test
    void aBareCommandGetsTheServicesStoreAndClusterAndSaysSoWithoutSecrets() throws CommandFailure {
        Invocation call = complete("put-back");
        assertThat(call.flags().string("store")).isEqualTo("s3://b/main");
        assertThat(call.flags().string("encryption-key-command")).isEqualTo("cat \"/a key\"");
        assertThat(call.flags().strings("endpoints")).containsExactly("https://a:1", "https://b:1");
        assertThat(call.flags().string("cacert")).isEqualTo("/ca.pem");
        assertThat(call.flags().string("etcd-password")).isEqualTo("hunter2");
        assertThat(call.console().environment()).containsEntry("AWS_PROFILE", "for \"backups\"");
        assertThat(printed.toString(StandardCharsets.UTF_8))
                .contains("--store=s3://b/main")
                .doesNotContain("hunter2");
        assertThat(complete("prune").flags().given("keep-daily")).isFalse();
    }

    @Test
    void anotherStoreOrClusterGetsNoneOfTheServicesSecrets() throws CommandFailure {
        environment.put("ETCDCTL_ENDPOINTS", "https://elsewhere:1");
        Invocation call = complete("put-back", "--store=s3://other");
        assertThat(call.flags().strings("endpoints")).containsExactly("https://elsewhere:1");
        assertThat(List.of("etcd-password", "cacert", "encryption-key-command")).noneMatch(call.flags()::given);
        assertThat(call.console().environment()).doesNotContainKey("AWS_PROFILE");
        assertThat(complete("copy", "--source-store=/a").flags().given("store")).isFalse();
        assertThat(complete("list", "--store=s3://b/main").console().environment())
                .containsKey("AWS_PROFILE");
    }

    @Test
    void flagsComeBeforeVariablesAndThoseBeforeTheService() throws CommandFailure {
        environment.putAll(Map.of("ETCDCTL_CACERT", "/mine", "ETCDCTL_CERT", "/unused", "ETCDCTL_USER", "me:pw"));
        FlagValues flags =
                complete("diff", "--cert=/given", "--encryption-key-file=k").flags();
        assertThat(List.of("cacert", "cert", "user")).map(flags::string).containsExactly("/mine", "/given", "me:pw");
        assertThat(List.of("etcd-username", "etcd-password", "encryption-key-command"))
                .noneMatch(flags::given);
    }

    @Test
    void aServiceWithoutSettingsHasTheUsualFolderOnceThatExists() throws IOException, CommandFailure {
        Files.delete(settings);
        assertThat(complete("list").flags().given("store-folder")).isFalse();
        Path folder = Files.createDirectories(host.resolve("var/lib/etcdbrctl"));
        assertThat(complete("list").flags().string("store-folder")).isEqualTo(folder.toString());
    }

    @Test
    void aUnitsVariableStandsForTheFileAndMistakesNameTheirVariable() throws CommandFailure {
        environment.put("ETCDBRCTL_FLAGS", "--store=/unit");
        assertThat(complete("drill").flags().string("store")).isEqualTo("/unit");
        environment.put("ETCDBRCTL_FLAGS", "--stor=/unit");
        assertThatThrownBy(() -> complete("drill")).hasMessageContainingAll("ETCDBRCTL_FLAGS", "--stor");
        environment.put("ETCDCTL_INSECURE_TRANSPORT", "perhaps");
        assertThatThrownBy(() -> complete("diff")).hasMessageContaining("ETCDCTL_INSECURE_TRANSPORT");
    }

    @Test
    void everyCommandHasItsHelpAndTheCommonFlagsComeFirst() {
        assertThat(Etcdbrctl.run(List.of("__manual"), Console.detached(Map.of(), host, printed)))
                .isZero();
        assertThat(printed.toString(StandardCharsets.UTF_8))
                .contains("etcdbrctl restore [flags]\n\nCommon Flags:\n      --accept ");
    }
}
