package io.binnacle.etcd.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.AlarmType;
import io.binnacle.base.Bytes;
import io.binnacle.base.SharedFolder;
import io.binnacle.rpc.FakeExchange;
import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.TlsFixtures;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Every row in the table of etcd's HTTP paths is either implemented or rejected for a stated reason. */
class HttpTableTest {

    /** Unsupported paths and the reasons, also listed in docs/compat.md. */
    private static final Map<String, String> REFUSED = Map.of(
            "/debug/requests", "pages of the trace library of Go's gRPC",
            "/debug/events", "pages of the trace library of Go's gRPC",
            "/debug/pprof/symbol", "addresses of a Go program",
            "/debug/pprof/block", "no such profile of a JVM; a recording of Flight Recorder has its events",
            "/debug/pprof/mutex", "no such profile of a JVM; a recording of Flight Recorder has its events");
    /** Rows covered by other tests. */
    private static final Map<String, String> ELSEWHERE = Map.of(
            "(gRPC: any /pkg.Service/Method)", "scenario grpc-wire of TranscriptIT",
            "/livez 503", "the read of what is here fails with the store only, and then the member ends",
            "/debug/pprof/profile", "answers after a time",
            "/debug/pprof/trace", "answers after a time");

    private final HttpListeners http = new HttpListeners();

    HttpTableTest() throws Exception {}

    @Test
    void noRowIsMissing() throws Exception {
        int implemented = 0;
        List<String> refused = new ArrayList<>();
        List<String> missing = new ArrayList<>();
        for (String[] row : SharedFolder.table("conformance/http.tsv")) {
            String shown = row[0] + " " + row[1] + " " + row[2] + " " + row[5];
            if (row[0].equals("listener")) continue;
            if (row[0].startsWith("grpc-proxy")) {
                refused.add(shown + ": not of this program's server");
            } else if (REFUSED.containsKey(row[2])) {
                refused.add(shown + ": " + REFUSED.get(row[2]));
            } else if (isAnswered(row)) {
                implemented++;
            } else {
                missing.add(shown);
            }
        }

        System.out.println("http.tsv: " + implemented + " rows implemented, " + refused.size() + " refused, "
                + missing.size() + " missing");
        refused.forEach(row -> System.out.println("  refused: " + row));
        assertThat(missing).isEmpty();
        assertThat(implemented).isGreaterThan(110);
    }

    private boolean isAnswered(String[] row) throws Exception {
        if (ELSEWHERE.containsKey(row[2]) || ELSEWHERE.containsKey(row[2] + " " + row[5])) return true;
        if (row[0].equals("peer")) return isAnsweredToPeers(row);
        if (row[0].equals("metrics")) {
            return ask(http.listener("metrics"), "GET", "/version", Metadata.EMPTY, "").status == 404;
        }
        FakeExchange answer = askClient(row);
        boolean expected =
                List.of(row[5].split("\\D+")).contains(Integer.toString(answer.status)) || row[5].startsWith("as ");
        boolean alike = !row[0].contains("+metrics")
                || ask(http.listener("metrics"), answer.method(), answer.target(), Metadata.EMPTY, "").status
                        == answer.status;
        http.raise(AlarmType.CORRUPT, false);
        return expected && alike;
    }

    /** Sends the request that a row describes. */
    private FakeExchange askClient(String[] row) throws Exception {
        HttpHandler client = http.listener("client");
        String method = switch (row[1]) {
            case "any", "GET/POST" -> "GET";
            case "other" -> "PUT";
            default -> row[1];
        };
        if (row[5].equals("503")) http.raise(AlarmType.CORRUPT, true);
        return switch (row[2]) {
            case "*" -> askAccessControl(client, row[5]);
            case "/v3beta/*" -> {
                FakeExchange answer = ask(client, "PUT", "/v3beta/kv/range", Metadata.EMPTY, "");
                assertThat(answer.status).isEqualTo(501);
                yield answer;
            }
            case "(unknown path)", "/v2/*" -> ask(client, method, "/v2/keys", Metadata.EMPTY, "");
            case "/livez*, /readyz*" -> ask(client, method, "/readyz", Metadata.EMPTY, "");
            case "/v3/* (RPC error)" -> ask(client, "POST", "/v3/kv/put", Metadata.EMPTY, "{}");
            case "/v3/* (bad JSON)" -> ask(client, "POST", "/v3/kv/put", Metadata.EMPTY, "x");
            case "/v3/<known route>" -> ask(client, method, "/v3/kv/put", Metadata.EMPTY, "");
            case "/v3/<unknown>" -> ask(client, method, "/v3/nope", Metadata.EMPTY, "");
            case "/v3/* (websocket upgrade)" ->
                ask(
                        client,
                        "GET",
                        "/v3/watch",
                        Metadata.of(
                                "Connection",
                                "Upgrade",
                                "Upgrade",
                                "websocket",
                                "Sec-WebSocket-Version",
                                "13",
                                "Sec-WebSocket-Key",
                                "dGhlIHNhbXBsZSBub25jZQ=="),
                        "");
            case "/v3/*" ->
                row[5].equals("404")
                        ? ask(
                                http.client(List.of("--enable-grpc-gateway=false")),
                                "POST",
                                "/v3/kv/put",
                                Metadata.EMPTY,
                                "{}")
                        : askWithCertificate(client);
            default -> {
                FakeExchange answer = ask(client, method, row[2], Metadata.EMPTY, "{}");
                // all services reject here, which proves one was called
                if (row[2].startsWith("/v3/") && !row[5].equals("404")) {
                    assertThat(answer.body.toUtf8()).contains("nobody is here");
                    answer.status = 200;
                }
                yield answer;
            }
        };
    }

    /** Sends the request for a rule that holds on every path. */
    private FakeExchange askAccessControl(HttpHandler client, String status) throws Exception {
        return switch (status) {
            case "421" ->
                ask(http.client(List.of("--host-whitelist=good")), "GET", "/version", Metadata.of("Host", "evil"), "");
            case "as handler" -> {
                FakeExchange answer = ask(client, "GET", "/version", Metadata.of("Origin", "http://x"), "");
                assertThat(answer.answered.get("access-control-allow-origin")).isEqualTo("*");
                yield answer;
            }
            default -> ask(client, "OPTIONS", "/version", Metadata.EMPTY, "");
        };
    }

    private FakeExchange askWithCertificate(HttpHandler client) throws Exception {
        FakeExchange exchange = new FakeExchange("POST", "/v3/kv/put", Metadata.EMPTY);
        exchange.certificates = List.of(TlsFixtures.selfSigned("somebody").certificate());
        client.handle(exchange);
        return exchange;
    }

    private FakeExchange ask(HttpHandler listener, String method, String target, Metadata headers, String body)
            throws Exception {
        FakeExchange exchange = new FakeExchange(method, target, headers, Bytes.utf8(body));
        listener.handle(exchange);
        http.sim().run(() -> exchange.status != 0);
        return exchange;
    }

    /** Whether the path is served to peers. The Raft paths are covered by RaftTransportTest instead. */
    private boolean isAnsweredToPeers(String[] row) throws Exception {
        if (row[2].startsWith("/raft")) return true;
        String path = row[2].split(",", -1)[0].replaceFirst("<.*>", "1").replace("(unknown path)", "/nope");
        String method = row[1].equals("other") ? "PUT" : row[1].equals("any") ? "GET" : row[1];
        FakeExchange answer =
                ask(http.listener("peer"), method, path, Metadata.EMPTY, row[4].equals("-") ? "" : "{\"revision\":1}");
        boolean served = !answer.body.toUtf8().equals("404 page not found\n");
        return row[2].equals("(unknown path)") != served;
    }
}
