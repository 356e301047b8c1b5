package io.binnacle.etcdbrctl.sidecar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.base.Bytes;
import io.binnacle.command.CommandFailure;
import io.binnacle.etcdbrctl.cli.Invocations;
import io.binnacle.toolkit.web.Request;
import io.binnacle.toolkit.web.Response;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpHeaders;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class AccessTest {
    private final Path token;

    AccessTest(@TempDir Path folder) throws IOException {
        token = Files.writeString(folder.resolve("token"), "\uFEFFright\r\n");
    }

    private ApiAccess access(String mode) throws CommandFailure {
        Map<String, String> environment =
                mode.contains("open") ? Map.of("ETCDBRCTL_INSECURE_OPEN_API", "true") : Map.of();
        return new ApiAccess(Invocations.of(
                ApiAccess.flags(),
                environment,
                "--server-token-file=" + (mode.contains("token") ? token : ""),
                "--server-client-ca=" + (mode.equals("ca") ? "ca.crt" : ""),
                "--server-local-callers=" + (mode.matches("loopback|none") ? mode : "host")));
    }

    /** The request is only a value; nothing is sent. */
    private static int status(ApiAccess access, ApiAccess.Purpose purpose, String from, String method, String proof)
            throws Exception {
        Map<String, List<String>> headers = switch (proof) {
            case "nothing", "certificate" -> Map.of();
            case "browser" -> Map.of("Sec-Fetch-Site", List.of("cross-site"));
            default -> Map.of("Authorization", List.of("Bearer " + proof));
        };
        Request request = new Request(
                method,
                URI.create("/"),
                HttpHeaders.of(headers, (_, _) -> true),
                Bytes.EMPTY,
                InetAddress.ofLiteral(from),
                new InetSocketAddress(from.equals("127.0.0.1") ? from : "192.0.2.1", 8080),
                proof.equals("certificate"));
        return access.guard(purpose, _ -> Response.empty(200)).handle(request).status();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        default, ACTION,         127.0.0.1, GET,  nothing,     200
        default, STARTUP_ACTION, 192.0.2.1, GET,  nothing,     200
        default, STARTUP_ACTION, 192.0.2.2, POST, nothing,     401
        default, STARTUP_QUERY,  192.0.2.2, GET,  nothing,     401
        default, ACTION,         127.0.0.6, POST, nothing,     401
        default, ACTION,         127.0.0.1, GET,  browser,     401
        token,   STARTUP_ACTION, 127.0.0.1, GET,  nothing,     200
        token,   ACTION,         127.0.0.1, POST, nothing,     401
        token,   ACTION,         192.0.2.2, POST, right,       200
        token,   ACTION,         192.0.2.2, GET,  right,       405
        token,   QUERY,          192.0.2.2, GET,  right,       200
        token,   QUERY,          192.0.2.2, GET,  righ,        401
        ca,      ACTION,         192.0.2.2, POST, certificate, 200
        ca,      ACTION,         127.0.0.1, POST, nothing,     401
        loopback, STARTUP_QUERY, 192.0.2.1, GET,  nothing,     401
        loopback, STARTUP_QUERY, 127.0.0.1, GET,  nothing,     200
        none,    STARTUP_QUERY,  127.0.0.1, GET,  nothing,     401
        none,    STARTUP_QUERY,  127.0.0.1, GET,  certificate, 200
        open,    ACTION,         192.0.2.2, GET,  nothing,     200
        """)
    void aCallerIsJudgedByPlaceLoginAndMethod(
            String mode, ApiAccess.Purpose purpose, String from, String method, String proof, int expected)
            throws Exception {
        assertThat(status(access(mode), purpose, from, method, proof)).isEqualTo(expected);
    }

    @Test
    void aReplacedTokenCountsAtOnceAndAnEmptyOneLetsNobodyIn() throws Exception {
        ApiAccess access = access("token");
        Files.writeString(token, "next");
        assertThat(status(access, ApiAccess.Purpose.QUERY, "192.0.2.2", "GET", "right"))
                .isEqualTo(401);
        assertThat(status(access, ApiAccess.Purpose.QUERY, "192.0.2.2", "GET", "next"))
                .isEqualTo(200);
        Files.writeString(token, "");
        assertThatThrownBy(() -> status(access, ApiAccess.Purpose.QUERY, "192.0.2.2", "GET", ""))
                .isInstanceOf(IOException.class);
    }

    @Test
    void aLeftoverVariableCannotSwitchOffALogin() {
        assertThatThrownBy(() -> access("open token")).hasMessageContaining("cannot be combined");
    }
}
