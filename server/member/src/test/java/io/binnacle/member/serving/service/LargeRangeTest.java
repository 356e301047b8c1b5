package io.binnacle.member.serving.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.jsonapi.JsonApi;
import io.binnacle.jsonapi.JsonMethods;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.ports.SimMember;
import io.binnacle.rpc.FakeExchange;
import io.binnacle.rpc.Metadata;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A range over very many keys is computed off the event loop, which keeps serving other requests. */
class LargeRangeTest {

    private static final int KEYS = 10_001;
    private static final String ALL =
            "\"key\":\"" + base64("k") + "\",\"range_end\":\"" + base64("l") + "\",\"keys_only\":true";

    private final SimMember sim = new SimMember();
    private final ArrayDeque<Runnable> aside = new ArrayDeque<>();
    private final JsonApi gateway;

    LargeRangeTest() throws Exception {
        LocalMember member = sim.start();
        Services services = TestCall.services(member, 4 << 20, KEYS, Long.MAX_VALUE);
        gateway = JsonMethods.gateway(new KvService(services, aside::add, KvService.LOOP_KEYS_MAX).methods());
        String puts = IntStream.range(0, KEYS)
                .mapToObj(key -> "{\"request_put\":{\"key\":\"" + base64("k" + key) + "\"}}")
                .collect(Collectors.joining(","));
        assertThat(answer(send("txn", "{\"success\":[" + puts + "]}"))).contains("\"succeeded\":true");
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private FakeExchange send(String method, String body) {
        FakeExchange exchange = new FakeExchange("POST", "/v3/kv/" + method, Metadata.EMPTY, Bytes.utf8(body));
        gateway.handle(exchange, exchange.path());
        return exchange;
    }

    private String answer(FakeExchange exchange) throws Exception {
        sim.run(exchange::ended);
        assertThat(exchange.status).as(exchange.body.toUtf8()).isEqualTo(200);
        return exchange.body.toUtf8();
    }

    @Test
    void otherRequestsAreAnsweredBeforeALargeRange() throws Exception {
        FakeExchange all = send("range", "{" + ALL + "}");
        sim.run(() -> !aside.isEmpty());
        assertThat(answer(send("range", "{" + ALL + ",\"limit\":\"5\"}")))
                .contains("\"count\":\"" + KEYS + "\"", "\"more\":true");
        assertThat(all.ended()).isFalse();
        aside.remove().run();
        assertThat(answer(all)).contains("\"count\":\"" + KEYS + "\"", base64("k" + (KEYS - 1)));
    }

    @Test
    void aLimitedRangeAtAnOldRevisionCountsAllItsKeys() throws Exception {
        answer(send("put", "{\"key\":\"" + base64("k") + "\"}"));
        FakeExchange page = send("range", "{" + ALL + ",\"limit\":\"5\",\"revision\":\"2\"}");
        sim.run(() -> !aside.isEmpty());
        aside.remove().run();
        assertThat(answer(page)).contains("\"count\":\"" + KEYS + "\"", "\"more\":true");
    }

    @Test
    void aClientThatHasLeftIsNotAnswered() throws Exception {
        FakeExchange all = send("range", "{" + ALL + "}");
        sim.run(() -> !aside.isEmpty());
        all.leave();
        aside.remove().run();
        assertThat(all.status).isZero();
        assertThat(answer(send("range", "{\"key\":\"" + base64("k7") + "\"}"))).contains("\"count\":\"1\"");
    }
}
