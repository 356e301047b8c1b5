package io.binnacle.etcd.flags;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests configuration file parsing beyond the recorded cases. The expected errors are those etcd 3.7.3 gave for the
 * same input.
 */
class ConfigFileTest {

    private static final String DECODING = "error unmarshaling JSON: while decoding JSON: json: cannot unmarshal ";
    private static final String CONVERTING = "error converting YAML to JSON: yaml: ";

    private static Flags read(String yaml) throws ConfigError {
        return ConfigFile.parse(yaml);
    }

    private static void refused(String yaml, String message) {
        assertThatThrownBy(() -> read(yaml))
                .as(yaml)
                .isInstanceOf(ConfigError.class)
                .hasMessage(message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "discovery-config: {token: 1}|number|.discovery-config.token|string",
                "discovery-config: {client: {endpoints:" + " a}}|string|.discovery-config.client.endpoints|[]string",
                "discovery-config: {client: {dial-timeout:"
                        + " 2s}}|string|.discovery-config.client.dial-timeout|time.Duration",
                "discovery-config: {client: {secure: {cert:"
                        + " 1}}}|number|.discovery-config.client.secure.cert|string",
                "discovery-config: {client: {secure:"
                        + " foo}}|string|.discovery-config.client.secure|clientv3.SecureConfig",
                "discovery-config: {client:" + " foo}|string|.discovery-config.client|clientv3.ConfigSpec",
                "discovery-config: foo|string|.discovery-config|v3discovery.DiscoveryConfig",
                "discovery-config: {client: {auth: {username:"
                        + " 1}}}|number|.discovery-config.client.auth.username|string",
                "socket-options: {reuse-port: 1}|number|.socket-options.reuse-port|bool",
                "socket-options: foo|string|.socket-options|transport.SocketOpts",
                "client-transport-security: {cert-file:" + " 1}|number|.client-transport-security.cert-file|string",
                "v2-deprecation: 1|number|.v2-deprecation|config.V2DeprecationEnum",
                "log-outputs: [1]|number|.log-outputs|string",
                "snapshot-count: x|string|.snapshot-count|uint64",
                "compaction-batch-limit: x|string|.compaction-batch-limit|int",
                "max-wals: 1e400|string|.max-wals|uint",
                "1: 2, max-wals: x|string|.max-wals|uint"
            })
    void aValueOfAnotherTypeIsNamedWithItsPlaceAndTheTypeWanted(String yaml, String kind, String field, String type) {
        refused("{" + yaml + "}", DECODING + kind + " into Go struct field " + field + " of type " + type);
    }

    @Test
    void whatIsNoYamlIsSaidInTheWordsOfGosLibrary() {
        refused("name: [1\n", CONVERTING + "line 1: did not find expected ',' or ']'");
        refused("a: b: c\n", CONVERTING + "mapping values are not allowed in this context");
        refused("{a: 1\n", CONVERTING + "line 1: did not find expected ',' or '}'");
        refused("a: 'x\n", CONVERTING + "line 2: found unexpected end of stream");
        refused("&a x: *b\n", CONVERTING + "unknown anchor 'b' referenced");
        refused("- a\nb: c\n", CONVERTING + "line 1: did not find expected '-' indicator");
        refused("a: 1\n b: 2\n", CONVERTING + "line 2: mapping values are not allowed in this context");
    }

    @Test
    void groupsStandForTheFlagsOfTheirSide() throws Exception {
        Flags flags = read("""
            client-transport-security: {cert-file: /c, allowed-hostname: [a, b]}
            peer-transport-security: {cert-file: /p, client-cert-auth: true, allowed-cn: [x]}
            socket-options: {reuse-port: true}
            discovery-config: {token: t, client: {endpoints: [e], dial-timeout: 7, secure: {cacert: /ca}, auth: {username: u}}}
            """);

        assertThat(flags.text("cert-file", "")).isEqualTo("/c");
        assertThat(flags.list("client-cert-allowed-hostname", List.of())).containsExactly("a", "b");
        assertThat(flags.text("peer-cert-file", "")).isEqualTo("/p");
        assertThat(flags.bool("peer-client-cert-auth", false)).isTrue();
        assertThat(flags.list("peer-cert-allowed-cn", List.of())).containsExactly("x");
        assertThat(flags.bool("socket-reuse-port", false)).isTrue();
        assertThat(flags.text("discovery-token", "")).isEqualTo("t");
        assertThat(flags.number("discovery-dial-timeout", 0)).isEqualTo(7);
        assertThat(flags.text("discovery-cacert", "")).isEqualTo("/ca");
        assertThat(flags.text("discovery-user", "")).isEqualTo("u");
    }

    @Test
    void unknownKeysAreKeptByNameWithThoseAroundThem() throws Exception {
        Flags flags = read("foo: 1\nname: x\nclient-transport-security: {crl-file: /x}\ncert-file: /y\n");

        assertThat(flags.unknownKeys())
                .containsExactlyInAnyOrder("foo", "client-transport-security.crl-file", "cert-file");
    }

    @Test
    void aDocumentThatStandsForAHugeOneIsRefused() {
        StringBuilder bomb = new StringBuilder("a0: &a0 [x, x, x, x, x, x, x, x, x, x]\n");
        for (int i = 1; i < 9; i++) {
            String aliases = String.join(", ", Collections.nCopies(10, "*a" + (i - 1)));
            bomb.append("a%d: &a%d [%s]\n".formatted(i, i, aliases));
        }
        refused(bomb.toString(), CONVERTING + "document contains excessive aliasing");
    }

    @Test
    void aFileIsReadInTheEncodingThatItsMarkNames(@TempDir Path directory) throws Exception {
        String text = "\uFEFFname: ma\u00eetre\r\nheartbeat-interval: 200\r\n";
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            Path file = Files.write(directory.resolve(charset.name()), text.getBytes(charset));

            Flags flags = ConfigFile.read(file.toString());

            assertThat(flags.text("name", "")).as(charset.name()).isEqualTo("ma\u00eetre");
            assertThat(flags.number("heartbeat-interval", 0)).isEqualTo(200);
        }
    }
}
