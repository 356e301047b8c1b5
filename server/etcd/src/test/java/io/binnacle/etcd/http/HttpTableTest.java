package io.binnacle.etcd.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.base.SharedFolder;
import io.binnacle.rpc.FakeExchange;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.TlsFixtures;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The paths that the recorded requests of {@link HttpAnswersTest} leave out are served too. */
class HttpTableTest {

    private final HttpListeners http = new HttpListeners();

    HttpTableTest() throws Exception {}

    @Test
    void everyRouteOfEtcdsGatewayLeadsToAService() throws Exception {
        List<String> routes = SharedFolder.table("conformance/rpcs.tsv").stream()
                .flatMap(row -> Pattern.compile("/v3/[\\w/-]+").matcher(row[7]).results())
                .map(MatchResult::group)
                .toList();

        assertThat(routes).hasSizeGreaterThan(45);
        for (String route : routes) {
            // All services reject here, which proves that one was called.
            assertThat(ask(new FakeExchange("POST", route, Metadata.EMPTY, Bytes.utf8("{}")))
                            .body
                            .toUtf8())
                    .as(route)
                    .contains("nobody is here");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "GET, /debug/pprof/heap, 200",
        "GET, /debug/pprof/goroutine, 200",
        "GET, /debug/pprof/threadcreate, 200",
        "GET, /v2/keys, 404",
        "PUT, /v3beta/kv/range, 501",
        "POST, /v3/kv/rangestream, 404"
    })
    void aPathIsAnswered(String method, String path, int status) throws Exception {
        assertThat(ask(new FakeExchange(method, path, Metadata.EMPTY)).status).isEqualTo(status);
    }

    @Test
    void theGatewayRefusesACertificateWithAName() throws Exception {
        FakeExchange exchange = new FakeExchange("POST", "/v3/kv/put", Metadata.EMPTY);
        exchange.certificates = List.of(TlsFixtures.selfSigned("somebody").certificate());

        FakeExchange answer = ask(exchange);

        assertThat(answer.status).isEqualTo(400);
        assertThat(answer.body.toUtf8()).contains("CommonName");
    }

    private FakeExchange ask(FakeExchange exchange) throws Exception {
        http.listener("client").handle(exchange);
        http.sim().run(() -> exchange.status != 0);
        return exchange;
    }
}
