package io.binnacle.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.binnacle.base.Ports;
import io.binnacle.server.boot.EmbeddedMember;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Base64;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@Tag("slow")
class TrafficPageTest {

    private final int port = Ports.reserve();
    private final HttpClient http = HttpClient.newHttpClient();
    private final EmbeddedMember member;

    TrafficPageTest(@TempDir Path directory) throws Exception {
        member = MemberUnderTest.start(directory, 0, port, "--bcrypt-cost=4");
    }

    @AfterEach
    void stop() throws Exception {
        http.close();
        member.close();
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    private static String range(String key, String end) {
        return "{\"key\":\"" + base64(key) + "\",\"range_end\":\"" + base64(end) + "\"}";
    }

    private JsonNode ask(String path, String body) throws Exception {
        return MemberUnderTest.ask(port, path, body);
    }

    private void put(String key, int bytes) throws Exception {
        ask("kv/put", "{\"key\":\"" + base64(key) + "\",\"value\":\"" + base64("v".repeat(bytes)) + "\"}");
    }

    private HttpResponse<String> get(String token) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/debug/traffic"));
        if (!token.isEmpty()) request.header("Authorization", token);
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private JsonNode page() throws Exception {
        return JsonMapper.builder().build().readTree(get("").body());
    }

    @Test
    void thePagesOfAListCountAsOneReadAndTheCostliestComesFirst() throws Exception {
        for (int key = 0; key < 10; key++) put("/pods/" + key, 1000);
        put("/nodes/a", 10);
        ask("kv/range", range("/nodes/", "/nodes0"));
        ask("kv/range", range("/pods/5", "/pods0"));
        ask("kv/range", range("/pods/", "/pods0"));
        ask("kv/range", range("/pods/1", ""));
        ask("kv/range", range("", ""));

        JsonNode page = page();

        assertThat(page.get("reads").findValuesAsText("key")).containsExactly("/pods/", "/nodes/");
        assertThat(page.at("/reads/0/requests").asLong()).isEqualTo(2);
        assertThat(page.at("/reads/0/keys").asLong()).isEqualTo(15);
        assertThat(page.at("/reads/0/sentBytes").asLong()).isBetween(15_000L, 16_000L);
        assertThat(sum(page, "requests")).isEqualTo(16);
        assertThat(sum(page, "failures")).isEqualTo(1);
        assertThat(sum(page, "receivedBytes")).isBetween(10_000L, 11_000L);
    }

    private static long sum(JsonNode page, String field) {
        return page.get("clients").findValues(field).stream()
                .mapToLong(JsonNode::asLong)
                .sum();
    }

    @Test
    void aWatcherWhoseClientDoesNotReadIsNamed() throws Exception {
        try (Socket deaf = new Socket()) {
            deaf.setReceiveBufferSize(4096);
            deaf.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            String create = "{\"create_request\":" + range("/pods/", "/pods0") + "}";
            String head = "POST /v3/watch HTTP/1.1\r\nHost: localhost\r\nContent-Length: " + create.length();
            deaf.getOutputStream().write((head + "\r\n\r\n" + create).getBytes(UTF_8));
            assertThat(deaf.getInputStream().read()).isNotNegative();
            assertThat(page().get("watchers")).isEmpty();

            for (int puts = 0; puts < 500 && page().at("/watchers/0/behind").asLong() < 3; puts++)
                put("/pods/a", 1 << 18);

            JsonNode watcher = page().at("/watchers/0");
            assertThat(watcher.path("address").asText()).isEqualTo("127.0.0.1:" + deaf.getLocalPort());
            assertThat(watcher.path("key").asText()).isEqualTo("/pods/");
            assertThat(watcher.path("cause").asText()).isEqualTo("client");
        }
    }

    @Test
    void withAuthenticationOnlyRootMayLook() throws Exception {
        for (String user : new String[] {"root", "guest"}) ask("auth/user/add", login(user));
        ask("auth/user/grant", "{\"user\":\"root\",\"role\":\"root\"}");
        ask("auth/enable", "{}");

        assertThat(get("").statusCode()).isEqualTo(401);
        assertThat(get("forged.1").statusCode()).isEqualTo(401);
        assertThat(get(token("guest")).statusCode()).isEqualTo(403);
        assertThat(get(token("root")).statusCode()).isEqualTo(200);
    }

    private static String login(String user) {
        return "{\"name\":\"" + user + "\",\"password\":\"secret\"}";
    }

    private String token(String user) throws Exception {
        return ask("auth/authenticate", login(user)).get("token").asText();
    }
}
