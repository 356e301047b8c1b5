package io.binnacle.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.embedded.EtcdCluster;
import io.binnacle.etcdbrctl.fixture.ShopCluster;
import io.binnacle.tls.Trust;
import io.binnacle.toolkit.web.Tls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who may ask the console, and what it never gives away. */
class SafetyTest {
    private static final String SECRET = "not-a-real";
    private static final String SECRET_IN_BASE64 = "bm90LWEtcmVhbC";
    private static final String PLAIN = "/registry/secrets/shop/plain";

    @TempDir
    static Path directory;

    private static Path snapshot;

    @AutoClose
    private static RunningConsole console;

    @BeforeAll
    static void start() throws IOException {
        snapshot = ShopCluster.snapshot(directory);
        console = RunningConsole.start(
                "--snapshot", snapshot, "--encryption-config", ShopCluster.encryptionConfig(directory));
    }

    /** Sends what a browser would, with headers that the JDK's client does not let us choose. */
    private static String send(String request, String body, String... headers) throws IOException {
        try (Socket socket = connect()) {
            String head = request + " HTTP/1.1\r\nConnection: close\r\nContent-Length: " + body.length() + "\r\n";
            socket.getOutputStream().write((head + String.join("\r\n", headers) + "\r\n\r\n" + body).getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    private static Socket connect() throws IOException {
        Socket socket = new Socket(Proxy.NO_PROXY);
        socket.connect(new InetSocketAddress(
                InetAddress.getLoopbackAddress(), URI.create(console.origin()).getPort()));
        socket.setSoTimeout(60_000);
        return socket;
    }

    private static String host() {
        return "Host: " + URI.create(console.origin()).getAuthority();
    }

    private static String session() {
        return "Authorization: Bearer " + console.session();
    }

    @Test
    void theConsoleListensOnLoopbackAndPrintsALongTokenInTheFragment() {
        assertThat(console.url()).matches("http://127\\.0\\.0\\.1:\\d+/#token=[\\w-]{43}");
        assertThat(console.log()).doesNotContain(console.token());
    }

    @Test
    void onlyTheTokenOpensASessionAndOnlyASessionOpensARoute() throws IOException {
        String json = "Content-Type: application/json";
        assertThat(send("POST /api/session", "{\"token\":\"guess\"}", host(), json))
                .startsWith("HTTP/1.1 401");
        assertThat(send("POST /api/session", "{}", host(), json)).startsWith("HTTP/1.1 401");
        assertThat(send("GET /api/tree", "", host())).startsWith("HTTP/1.1 401");
        assertThat(send("GET /api/tree", "", host(), "Authorization: Bearer " + console.token()))
                .startsWith("HTTP/1.1 401");
        assertThat(send("GET /api/tree", "", host(), "Cookie: session=" + console.session()))
                .startsWith("HTTP/1.1 401");
        assertThat(send("GET /api/about", "", host(), session())).startsWith("HTTP/1.1 200");
    }

    @Test
    void aForeignNameIsRefusedEvenWithASessionButATunnelsPortIsNot() throws IOException {
        for (String name : List.of("rebound.example", "localhost.example:80", "127.0.0.1.example", "")) {
            assertThat(send("GET /api/about", "", "Host: " + name, session())).startsWith("HTTP/1.1 403");
            assertThat(send("GET /", "", "Host: " + name)).startsWith("HTTP/1.1 403");
        }
        assertThat(send("GET /api/about", "", "Host: localhost:9", session())).startsWith("HTTP/1.1 200");
        assertThat(send("GET /api/about", "", "Host: [::1]:9", session())).startsWith("HTTP/1.1 200");
    }

    @Test
    void aForeignOriginIsRefusedEvenWithTheToken() throws IOException {
        String token = "{\"token\":\"" + console.token() + "\"}";
        String json = "Content-Type: application/json";
        for (String foreign : List.of(
                "Origin: http://evil.example",
                "Origin: null",
                "Origin: http://127.0.0.1:9",
                "Sec-Fetch-Site: same-site")) {
            assertThat(send("POST /api/session", token, host(), json, foreign)).startsWith("HTTP/1.1 403");
            assertThat(send("GET /api/about", "", host(), session(), foreign)).startsWith("HTTP/1.1 403");
            assertThat(send("OPTIONS /api/put", "", host(), foreign)).doesNotContainIgnoringCase("Access-Control");
        }
        assertThat(send("POST /api/session", token, host(), "Content-Type: text/plain"))
                .startsWith("HTTP/1.1 400");
        assertThat(send("POST /api/session", token, host(), json, "Origin: " + console.origin()))
                .startsWith("HTTP/1.1 200");
    }

    @Test
    void everyResponseHasThePolicyAndATypeThatIsNotGuessed() throws IOException {
        for (String path : List.of("/", "/none.js", "/api/none", "/api/search?q=img", "/api/tree?prefix=/app/")) {
            assertThat(send("GET " + path, "", host(), session()))
                    .containsIgnoringCase("Content-Security-Policy: default-src 'none'; script-src 'self';")
                    .contains("frame-ancestors 'none'", "require-trusted-types-for 'script'", "nosniff", "no-store")
                    .containsIgnoringCase("Content-Type: ")
                    .doesNotContain("<img");
        }
    }

    @Test
    void aPathNamesNoFileButThoseOfThePages() throws IOException {
        for (String path : List.of("/../Main.class", "/%2e%2e/Main.class", "/" + snapshot, "/..%2fweb/Site.class")) {
            assertThat(send("GET " + path, "", host())).doesNotContain("java/lang", "authRevision");
        }
    }

    @Test
    void aCallerWithoutASessionCannotMakeItHoldALargeBody() throws IOException {
        assertThat(console.post("/api/session", Map.of("token", "x".repeat(1024)))
                        .text())
                .contains("more than 1024 bytes");
        try (Socket socket = connect()) {
            String head = "POST /api/put HTTP/1.1\r\n" + host() + "\r\nContent-Length: 1000000\r\n\r\n";
            socket.getOutputStream().write(head.getBytes(UTF_8));
            assertThat(new String(socket.getInputStream().readNBytes(12), UTF_8))
                    .isEqualTo("HTTP/1.1 401");
        }
    }

    @Test
    void withoutAllowWritesNothingIsWritten() {
        for (String path : List.of(
                "/api/put", "/api/delete", "/api/undo/apply", "/api/bulk/plan", "/api/bulk/diff", "/api/revoke")) {
            Caller.Answer answer = console.post(path, Map.of("key", "a", "value", "b", "modRevision", 0));
            assertThat(answer.status()).isEqualTo(403);
            assertThat(answer.text()).contains("--allow-writes");
        }
        assertThat(RunningConsole.refusal("--snapshot", snapshot, "--allow-writes", "--user=a:b"))
                .contains("never written");
    }

    @Test
    void aSecretIsMaskedInEveryFormUntilItIsAskedFor() {
        JsonNode secrets = console.tree("prefix", "/registry/secrets/shop/").get("children");
        assertThat(secrets).hasSize(7);
        for (JsonNode secret : secrets) {
            for (String as : List.of("yaml", "json", "hex")) {
                Caller.Answer answer =
                        console.get("/api/key", "key", secret.get("key").asText(), "as", as, "managedFields", true);
                assertThat(answer.ok().get("editable").isNull()).isTrue();
                assertThat(answer.text()).doesNotContain(SECRET, SECRET_IN_BASE64, "6e 6f 74 2d");
            }
        }
        assertThat(console.get("/api/key", "key", PLAIN, "reveal", true).text()).contains(SECRET_IN_BASE64);
        assertThat(console.get("/api/key", "key", PLAIN, "reveal", true, "as", "hex")
                        .text())
                .contains("6b 38 73 00");
        assertThat(console.get("/api/key", "key", "/registry/secrets/shop/under-aesgcm", "reveal", true)
                        .text())
                .contains(SECRET_IN_BASE64);
    }

    @Test
    void aSearchNeitherShowsNorConfirmsASecret() {
        for (String guess : List.of(SECRET + "-password", SECRET + "-token", SECRET_IN_BASE64)) {
            assertThat(console.get("/api/search", "q", guess, "reveal", true).text())
                    .contains("\"end\"")
                    .doesNotContain("\"match\"");
        }
    }

    @Test
    void aPreviewShowsNoSecret() {
        assertThat(console.get("/api/previews", "prefix", "/registry/secrets/shop/", "reveal", true)
                        .text())
                .contains(PLAIN, "(hidden)")
                .doesNotContain(SECRET, SECRET_IN_BASE64);
    }

    @Test
    void withoutTheConfigurationAnEncryptedValueStaysShut() {
        try (RunningConsole keyless = RunningConsole.start("--snapshot", snapshot)) {
            JsonNode value = keyless.get("/api/key", "key", "/registry/secrets/shop/under-aesgcm", "reveal", true)
                    .ok()
                    .get("value");
            assertThat(value.get("format").asText()).isEqualTo("encrypted");
            assertThat(value.toString()).contains("--encryption-config").doesNotContain(SECRET_IN_BASE64);
            assertThat(keyless.token()).isNotEqualTo(console.token());
        }
    }

    @Test
    void badParametersGetAnErrorThatSaysWhich() {
        assertThat(console.get("/api/tree", "limit", 5000).text()).contains("invalid", "limit");
        assertThat(console.get("/api/tree", "at", "soon").text()).contains("invalid", "a revision");
        assertThat(console.get("/api/tree", "at", 99_999).text()).contains("invalid", "1056");
        assertThat(console.get("/api/key", "key", "a\\b").text()).contains("invalid", "backslash");
        assertThat(console.get("/api/key").text()).contains("key is missing");
        assertThat(console.get("/api/search", "q", "").status()).isEqualTo(400);
    }

    @Test
    void anyAddressButLoopbackNeedsACertificate() {
        assertThat(RunningConsole.refusal("--snapshot", snapshot, "--listen", ":0"))
                .contains("not loopback", "--listen-cert-file");
    }

    @Test
    void theConsoleSpeaksTlsToThePagesAndToTheCluster() throws Exception {
        try (EtcdCluster cluster = EtcdCluster.builder().withSsl(true).start()) {
            Path certificate = cluster.certificate();
            SSLContext trust = SSLContext.getInstance("TLS");
            trust.init(null, Trust.only(Tls.authorities(certificate)), null);
            try (RunningConsole secured = RunningConsole.start(
                    HttpClient.newBuilder().sslContext(trust),
                    "--endpoints",
                    cluster.clientEndpoints().getFirst(),
                    "--cacert",
                    certificate,
                    "--listen-cert-file",
                    certificate,
                    "--listen-key-file",
                    certificate.resolveSibling("key.pem"))) {
                assertThat(secured.url()).startsWith("https://");
                assertThat(secured.tree().get("keys").asLong()).isZero();
            }
        }
    }
}
