package io.binnacle.etcd.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.api.etcdserverpb.AlarmType;
import io.binnacle.base.SharedFolder;
import io.binnacle.member.state.commands.SemVer;
import io.binnacle.rpc.FakeExchange;
import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.Metadata;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

/** Health, version and metrics responses over HTTP/1.1 match real etcd's. */
class HttpAnswersTest {

    /** Patterns, by path, for responses that cannot match exactly and are compared by shape instead. */
    private static final Map<String, String> SHAPES = Map.of(
            "/debug/vars", """
            \\{
            "cmdline": \\[.*\\],
            "file_descriptor_limit": \\d+,
            "memstats": \\{.*\\},
            "raft.status": \\{"id":".*"leadtransferee":"0"\\}
            \\}
            """,
            "/debug/pprof/", "(?s)<html>.*</html>\n",
            "/debug/pprof/cmdline", "etcd");

    private final HttpListeners http = new HttpListeners();

    HttpAnswersTest() throws Exception {}

    @Test
    void everyRecordedAnswerAboutHealthVersionAndMetricsIsGivenAlike() throws Exception {
        int compared = 0;
        int passedOver = 0;
        List<String> differing = new ArrayList<>();
        for (JsonNode row : SharedFolder.jsonLines("golden/server/http.jsonl")) {
            String path = row.get("path").asText();
            String listener = row.get("listener").asText();
            boolean needsServices =
                    path.startsWith("/v3") && row.get("method").asText().equals("POST") && !row.has("server_args");
            boolean answeredElsewhere = listener.equals("peer")
                    && !List.of("/version", "/health", "/metrics", "/").contains(path);
            if (needsServices || answeredElsewhere) {
                passedOver++;
                continue;
            }
            http.raise(AlarmType.NOSPACE, row.get("id").asText().contains("-nospace"));
            http.raise(AlarmType.CORRUPT, row.get("id").asText().contains("-corrupt"));
            check(row, differing);
            compared++;
        }
        System.out.println("http answers: " + compared
                + " compared; of services or between members, compared elsewhere: " + passedOver);
        assertThat(differing).isEmpty();
        assertThat(compared).isGreaterThan(190);
    }

    /** These pairs were observed with etcd 3.7.3. */
    @Test
    void aRedirectEscapesItsLocation() throws Exception {
        Map<String, String> locations = Map.of(
                "//\u00ff", "/%25FF",
                "//\u00c3\u00a9?\u00c3\u00a9=\u00ff", "/%25C3%25A9?%c3%a9=%ff",
                "//%7f%0a", "/%257f%250a",
                "//a\"<b>'{}|^`", "/a%2522%253Cb%253E%2527%257B%257D%257C%255E%2560",
                "//a'b", "/a%27b",
                "/a/../health?x=1", "/health?x=1");
        for (Map.Entry<String, String> each : locations.entrySet()) {
            FakeExchange exchange = new FakeExchange("GET", each.getKey(), Metadata.EMPTY);
            http.listener("client").handle(exchange);
            assertThat(exchange.status + " " + exchange.answered.get("location"))
                    .as(each.getKey())
                    .isEqualTo("307 " + each.getValue());
        }
    }

    private void check(JsonNode row, List<String> differing) throws Exception {
        Metadata.Builder headers = Metadata.builder();
        for (Map.Entry<String, JsonNode> each : row.get("req_headers").properties()) {
            headers.add(each.getKey(), each.getValue().asText());
        }
        FakeExchange exchange =
                new FakeExchange(row.get("method").asText(), row.get("path").asText(), headers.build());
        List<String> flags = new ArrayList<>();
        row.path("server_args").forEach(flag -> flags.add(flag.asText()));
        String name = row.get("listener").asText();
        HttpHandler listener = flags.isEmpty() || !name.equals("client") ? http.listener(name) : http.client(flags);
        listener.handle(exchange);
        http.sim().run(exchange::ended);
        String shape = SHAPES.get(exchange.path());
        List<String> recorded = new ArrayList<>();
        boolean streamed = false;
        for (JsonNode field : row.get("headers")) {
            String text = field.get(0).asText() + ": " + field.get(1).asText();
            streamed |= text.equals("Transfer-Encoding: chunked");
            if (!text.startsWith("Transfer-Encoding") && (shape == null || !text.startsWith("Content-Length"))) {
                recorded.add(text);
            }
        }
        String ours = exchange.status + " " + fields(exchange, streamed || shape != null);
        recorded.sort(null);
        String theirs = row.get("status").asInt() + " " + recorded;
        boolean head = exchange.method().equals("HEAD");
        if (head) { // the length is optional, as there is no body to measure
            ours = ours.replaceAll("Content-Length: \\d+(, )?", "");
            theirs = theirs.replaceAll("Content-Length: \\d+(, )?", "");
        }
        if (!ours.equals(theirs)) differing.add(row.get("id").asText() + "\n ours " + ours + "\n etcd " + theirs);
        String text = exchange.body.toUtf8();
        String expected = row.get("body").asText().replace("3.7.1", SemVer.SERVER.toString());
        if (expected.equals("<METRICS>")) {
            metrics(exchange);
        } else if (shape != null && !expected.isEmpty() && exchange.status == 200) {
            assertThat(text).matches(shape);
        } else if (!head && !sorted(text).equals(sorted(expected))) {
            differing.add(row.get("id").asText() + "\n ours " + text + "\n etcd " + expected);
        }
    }

    /** Checks the metrics page in any format and encoding. */
    private static void metrics(FakeExchange exchange) throws Exception {
        byte[] page = exchange.body.toByteArray();
        if ("gzip".equals(exchange.answered.get("content-encoding"))) {
            page = new GZIPInputStream(new ByteArrayInputStream(page)).readAllBytes();
        }
        String text = new String(page, StandardCharsets.ISO_8859_1);
        boolean messages = String.valueOf(exchange.answered.get("content-type")).contains("delimited");
        assertThat(text).contains(messages ? "etcd_server_has_leader" : "# TYPE etcd_server_has_leader gauge\n");
    }

    private static List<String> fields(FakeExchange exchange, boolean streamed) {
        List<String> fields = new ArrayList<>();
        for (int at = 0; at < exchange.answered.size(); at++) {
            fields.add(exchange.answered.name(at) + ": " + exchange.answered.value(at));
        }
        if (!streamed) fields.add("Content-Length: " + exchange.body.length());
        fields.sort(null);
        return fields;
    }

    /** Sorted because a probe lists its checks in any order. */
    private static List<String> sorted(String text) {
        return Arrays.stream(text.split("\n", -1)).sorted().toList();
    }
}
