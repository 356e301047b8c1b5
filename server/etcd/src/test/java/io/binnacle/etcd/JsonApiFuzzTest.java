package io.binnacle.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.binnacle.base.Bytes;
import io.binnacle.base.Seed;
import io.binnacle.etcd.config.ServerConfig;
import io.binnacle.etcd.flags.Flags;
import io.binnacle.etcd.http.AccessControl;
import io.binnacle.etcd.http.ClientHttp;
import io.binnacle.etcd.http.DebugVars;
import io.binnacle.etcd.http.HttpPaths;
import io.binnacle.etcd.metrics.MeteredDisk;
import io.binnacle.etcd.metrics.Metrics;
import io.binnacle.etcd.metrics.PeerSeries;
import io.binnacle.io.sim.SimDisk;
import io.binnacle.io.sim.SimTime;
import io.binnacle.jsonapi.JsonApi;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.ports.SimMember;
import io.binnacle.member.wiring.WiredMember;
import io.binnacle.rpc.FakeExchange;
import io.binnacle.rpc.HttpBody;
import io.binnacle.rpc.ManualLoop;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.RpcObserver;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Any HTTP request to a client port gets a response, rejections include a body, and the member keeps running. */
@Tag("slow")
class JsonApiFuzzTest {

    private static final long SEED = Seed.value();
    private static final int REQUESTS = Seed.count(4_000);
    private static final int TURNS_MAX = 4_000;
    /** A defragmentation is answered when it has ended, and it pauses between its steps so that it delays no write. */
    private static final int DEFRAGMENT_TURNS_MAX = 3 * TURNS_MAX;
    /** Requests to these paths may wait indefinitely. */
    private static final Set<String> PATIENT = Set.of(
            "/v3/watch", "/v3/lease/keepalive", "/v3/election/observe", "/v3/lock/lock", "/v3/election/campaign");

    private static final List<String> BODIES = List.of(
            "{\"key\":\"Zm9v\",\"value\":\"YmFy\",\"lease\":\"7\",\"prev_kv\":true}",
            "{\"key\":\"AA==\",\"range_end\":\"AA==\",\"limit\":2,\"sort_order\":\"DESCEND\",\"sortTarget\":\"MOD\"}",
            "{\"compare\":[{\"result\":\"EQUAL\",\"target\":\"VERSION\",\"key\":\"Zm9v\",\"version\":\"0\"}],"
                    + "\"success\":[{\"request_put\":{\"key\":\"Zm9v\",\"value\":\"YQ==\"}}],"
                    + "\"failure\":[{\"requestTxn\":{\"success\":[{\"request_range\":{\"key\":\"Zm9v\"}}]}}]}",
            "{\"create_request\":{\"key\":\"Zm9v\",\"start_revision\":\"1\",\"filters\":[\"NOPUT\"]}}"
                    + "{\"progress_request\":{}}\n"
                    + "{\"cancel_request\":{}}",
            "{\"ID\":\"7\",\"TTL\":\"100\",\"keys\":true}{\"ID\":\"8\"}",
            "{\"revision\":\"3\",\"physical\":true}",
            "{\"name\":\"bGs=\",\"lease\":\"7\",\"value\":\"eA==\"}",
            "{\"leader\":{\"name\":\"ZWw=\",\"key\":\"ZWwv\",\"rev\":\"2\",\"lease\":\"7\"},\"value\":\"eA==\"}",
            "{\"name\":\"u\",\"password\":\"p\",\"options\":{\"no_password\":true},\"role\":\"r\",\"user\":\"u\","
                    + "\"perm\":{\"permType\":\"READ\",\"key\":\"YQ==\"}}",
            "{\"peerURLs\":[\"x\"],\"isLearner\":true,\"ID\":\"5\"}",
            "{\"action\":\"GET\",\"memberID\":\"5\",\"alarm\":\"NONE\",\"version\":\"3.6\",\"targetID\":\"1\"}",
            "{}",
            "",
            "null",
            "[[[[",
            "\"\\ud800\"",
            "{\"key\":\"" + "A".repeat(3_000) + "\"}");
    private static final List<String> OTHER_PATHS = List.of(
            "/v3/",
            "/v3",
            "/v3/kv/rangestream",
            "/v3beta/kv/range",
            "/health",
            "/readyz?verbose",
            "/livez/serializable_read",
            "/version",
            "/debug/vars",
            "/metrics",
            "/%zz",
            "//x/../v3/kv/put",
            "/v3/kv/p%75t",
            "*",
            "");
    private static final List<String> FIELDS = List.of(
            "Grpc-Timeout: 1n",
            "Grpc-Timeout: -5S",
            "Grpc-Timeout: x",
            "Grpc-Timeout: 99999999999999999999H",
            "Grpc-Metadata-X-Bin: !!",
            "Grpc-Metadata-Hasleader: true",
            "Grpc-Metadata-Token: t",
            "Authorization: Bearer x",
            "Accept: */*",
            "Grpc-Metadata-: x",
            "Origin: http://x",
            "Content-Type: application/x-www-form-urlencoded",
            "X-HTTP-Method-Override: GET");

    private static final String INSERTED = "{}[]\",:0-e\\u\n\u00ff/";

    private final Random random = new Random(SEED);
    private final SimMember sim = new SimMember(new Random(SEED), new SimTime());
    private final LocalMember member;
    private final ClientHttp http;
    private final List<String> paths;

    JsonApiFuzzTest() throws Exception {
        SimDisk disk = new SimDisk(new Random(SEED));
        disk.createDirectories(Path.of("/d"));
        WiredMember wired = sim.startWired(disk, List.of(new ManualLoop()));
        member = wired.member();
        ServerConfig config = ServerConfig.of(Flags.parse(List.of()));
        JsonApi gateway = new JsonApi(wired.methods(), RpcObserver.NONE, 1, 1 << 17, 0);
        http = ClientHttp.clientPort(
                member,
                new Metrics(
                        config,
                        wired,
                        new MeteredDisk(
                                disk, member.clock(), config.directories().walDir()),
                        new PeerSeries(),
                        List.of()),
                Runnable::run,
                new AccessControl(config.http(), () -> false),
                wired::mayReadKeys,
                Map.of("/debug/vars", new DebugVars(member, List.of("etcd"))),
                List.of(new ClientHttp.Mount(JsonApi.PREFIX, gateway::handle)));
        paths = List.copyOf(JsonApi.methodsByPath().keySet());
    }

    @Test
    void everyRequestIsAnsweredAndRefusalsSayWhy() throws Exception {
        int[] statuses = new int[600];
        int waiting = 0;
        for (int request = 0; request < REQUESTS; request++) {
            FakeExchange exchange = request();
            String shown = "seed " + SEED + ", request " + request + ": " + exchange.method() + " " + exchange.target()
                    + " " + exchange.sent();
            try {
                waiting += serve(exchange) ? 0 : 1;
            } catch (RuntimeException | AssertionError failed) {
                throw new AssertionError(shown, failed);
            }
            if (exchange.status != 0) check(exchange, shown);
            statuses[exchange.status]++;
        }
        StringBuilder seen = new StringBuilder();
        for (int status = 1; status < statuses.length; status++) {
            if (statuses[status] > 0) {
                seen.append(' ').append(status).append(": ").append(statuses[status]);
            }
        }
        System.out.println("gateway: test.seed=" + SEED + ", " + REQUESTS + " requests, waited until the client left: "
                + waiting + "," + seen);
        assertThat(statuses[200]).isGreaterThan(REQUESTS / 20);
    }

    private FakeExchange request() {
        String path = switch (random.nextInt(20)) {
            case 0, 1, 2 -> OTHER_PATHS.get(random.nextInt(OTHER_PATHS.size()));
            case 3 ->
                new String(mutated(any(paths).getBytes(StandardCharsets.ISO_8859_1)), StandardCharsets.ISO_8859_1);
            default -> any(paths);
        };
        String method = random.nextInt(15) == 0 ? any(List.of("GET", "HEAD", "OPTIONS", "PUT", "post")) : "POST";
        Metadata.Builder headers = Metadata.builder();
        while (random.nextInt(4) == 0) {
            String[] field = any(FIELDS).split(": ", 2);
            headers.add(field[0], field[1]);
        }
        if (random.nextInt(30) == 0) {
            headers.add("Connection", "Upgrade")
                    .add("Upgrade", "websocket")
                    .add("Sec-WebSocket-Version", "13")
                    .add("Sec-WebSocket-Key", "x");
            method = "GET";
        }
        byte[] body = any(BODIES).getBytes(StandardCharsets.UTF_8);
        return new FakeExchange(method, path, headers.build(), Bytes.of(random.nextBoolean() ? body : mutated(body)));
    }

    private String any(List<String> of) {
        return of.get(random.nextInt(of.size()));
    }

    private byte[] mutated(byte[] given) {
        List<Byte> bytes = new ArrayList<>();
        for (byte each : given) bytes.add(each);
        for (int change = random.nextInt(4); change >= 0; change--) {
            int at = random.nextInt(bytes.size() + 1);
            if (at == bytes.size() || random.nextInt(3) == 0) {
                bytes.add(at, (byte) INSERTED.charAt(random.nextInt(INSERTED.length())));
            } else if (random.nextBoolean()) {
                bytes.remove(at);
            } else {
                bytes.set(at, (byte) random.nextInt(256));
            }
        }
        byte[] mutated = new byte[bytes.size()];
        for (int at = 0; at < mutated.length; at++) mutated[at] = bytes.get(at);
        return mutated;
    }

    /** Returns whether the response completed before the client gave up. */
    private boolean serve(FakeExchange exchange) throws Exception {
        http.handle(exchange);
        HttpBody socket = exchange.upgraded;
        if (socket != null) {
            byte[] frames = new byte[random.nextInt(200)];
            random.nextBytes(frames);
            if (random.nextBoolean()) {
                System.arraycopy(
                        new byte[] {(byte) 0x81, (byte) 0x82, 1, 2, 3, 4, '{' ^ 1, '}' ^ 2},
                        0,
                        frames,
                        0,
                        Math.min(8, frames.length));
            }
            for (byte each : frames) {
                if (!exchange.ended()) socket.chunk(Bytes.of(new byte[] {each}));
            }
        }
        String path = String.valueOf(HttpPaths.decoded(exchange.path())).replace("/v3beta/", "/v3/");
        int[] turns = {path.equals("/v3/maintenance/defragment") ? DEFRAGMENT_TURNS_MAX : TURNS_MAX};
        sim.run(() -> exchange.ended() || --turns[0] == 0);
        boolean answered = exchange.ended();
        if (!answered && socket == null) assertThat(PATIENT).contains(path);
        if (!answered) exchange.leave();
        if (socket != null) socket.end();
        return answered;
    }

    private static void check(FakeExchange exchange, String shown) throws Exception {
        assertThat(exchange.status).as(shown).isBetween(101, 599);
        if (exchange.status < 400) return;
        assertThat(exchange.body.length()).as(shown).isPositive();
        if (!"application/json".equals(exchange.answered.get("content-type"))) return;
        String[] lines = exchange.body.toUtf8().strip().split("\n", -1);
        JsonNode error = new ObjectMapper().readTree(lines[lines.length - 1]);
        if (error.has("error")) error = error.get("error");
        assertThat(error.path("code").asInt()).as(shown).isPositive();
        assertThat(error.path("message").asText()).as(shown).isNotEmpty();
    }
}
