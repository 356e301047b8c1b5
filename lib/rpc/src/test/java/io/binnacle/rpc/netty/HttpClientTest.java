package io.binnacle.rpc.netty;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.base.Ports;
import io.binnacle.base.Seed;
import io.binnacle.base.url.Lookups;
import io.binnacle.rpc.HttpClientCall;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.HttpRoutes;
import io.binnacle.rpc.HttpTarget;
import io.binnacle.rpc.Loop;
import io.binnacle.rpc.Metadata;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The HTTP/1.1 client, against the server of this package and against raw sockets. */
@Tag("slow")
class HttpClientTest {

    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final Set<String> clients = ConcurrentHashMap.newKeySet();
    private final HttpHandler routes = HttpRoutes.builder(
                    exchange -> exchange.respond(404, Metadata.EMPTY, Bytes.EMPTY))
            .exact("/hello", exchange -> {
                clients.add(exchange.remoteAddress());
                exchange.respond(
                        200,
                        Metadata.of(
                                "X-Asked",
                                exchange.method() + " " + exchange.headers().get("host")),
                        Bytes.utf8("world"));
            })
            .exact("/empty", exchange -> exchange.respond(204, Metadata.EMPTY, Bytes.EMPTY))
            .exact("/echo", HttpClientTest::echo)
            .exact("/refuse", exchange -> exchange.respond(412, Metadata.EMPTY, Bytes.utf8("no")))
            .exact("/endless", HttpClientTest::endless)
            .build();

    @AutoClose
    private final TestServer server = new TestServer().serve(routes);

    private final Loop loop = server.loops.at(0);
    private final NettyHttpClient client = new NettyHttpClient(server.loops, null);

    private static void echo(HttpExchange exchange) {
        exchange.start(200, Metadata.EMPTY);
        exchange.read(HttpTest.echo(exchange));
    }

    private static void endless(HttpExchange exchange) {
        exchange.start(200, Metadata.EMPTY);
        Bytes piece = Bytes.of(new byte[16_384]);
        Runnable fill = () -> {
            while (exchange.writable()) exchange.write(piece);
        };
        exchange.onWritable(fill);
        fill.run();
    }

    private static HttpTarget here(int port) {
        return new HttpTarget(false, "127.0.0.1", port);
    }

    private Collected get(NettyHttpClient through, HttpTarget target, String path) {
        Collected answer = new Collected();
        answer.get(through, loop, target, path, SECOND);
        return answer.await();
    }

    @Test
    void requestsOneAfterTheOtherShareAConnection() throws IOException {
        for (int round = 0; round < 5; round++) {
            Collected answer = get(client, here(server.port()), "/hello");
            assertThat(answer.status).isEqualTo(200);
            assertThat(answer.headers.get("x-asked")).isEqualTo("GET 127.0.0.1:" + server.port());
            assertThat(answer.body.toString(StandardCharsets.UTF_8)).isEqualTo("world");
            assertThat(get(client, here(server.port()), "/empty").status).isEqualTo(204);
        }
        assertThat(clients).hasSize(1);
    }

    @Test
    void aNameServerSlowerThanTheTimeoutFailsOneAttemptAndServesTheNext() throws IOException {
        CompletableFuture<Lookups.Found<InetAddress>> answer = new CompletableFuture<>();
        AtomicInteger asked = new AtomicInteger();
        Lookups<String, InetAddress> lookups = new Lookups<>(unused -> {
            asked.incrementAndGet();
            return answer.join();
        });
        NettyHttpClient resolving = new NettyHttpClient(server.loops, null, null, 1, lookups);
        HttpTarget target = new HttpTarget(false, "member", server.port());
        Collected first = new Collected();
        first.get(resolving, loop, target, "/hello", SECOND / 20);
        assertThat(first.await().failure).isEqualTo("dial tcp: lookup member: i/o timeout");

        answer.complete(Lookups.Found.of(List.of(InetAddress.getLoopbackAddress())));
        assertThat(get(resolving, target, "/hello").status).isEqualTo(200);
        assertThat(asked).hasValue(1);
    }

    @Test
    void namesAreLookedUpByTheSystem() throws IOException {
        assertThat(get(client, new HttpTarget(false, "localhost", server.port()), "/hello").status)
                .isEqualTo(200);
        assertThat(get(client, new HttpTarget(false, "no-such-host.invalid", 1), "/").failure)
                .isEqualTo("dial tcp: lookup no-such-host.invalid: no such host");
    }

    @Test
    void aPortThatNoHostHasIsToldToTheCaller() throws IOException {
        for (String host : new String[] {"127.0.0.1", "localhost"}) {
            assertThat(get(client, new HttpTarget(false, host, 66_000), "/").failure)
                    .isEqualTo("dial tcp: address 66000: invalid port");
        }
    }

    @Test
    void aUnixSocketIsAskedLikeAPort(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("socket");
        try (RpcServer onFile =
                RpcServer.builder(server.loops).http(routes).bind(List.of(UnixDomainSocketAddress.of(file)))) {
            onFile.serve();
            Collected answer = get(client, HttpTarget.ofFile(false, file.toString()), "/hello");
            assertThat(answer.failure).isEmpty();
            assertThat(answer.headers.get("x-asked")).isEqualTo("GET localhost");
            String nobody = directory.resolve("nobody").toString();
            assertThat(get(client, HttpTarget.ofFile(false, nobody), "/").failure)
                    .isEqualTo("dial unix " + nobody + ": connect: no such file or directory");
        }
    }

    @Test
    void aLongBodyIsSentAsTheServerTakesItAndComesBackWhole() throws IOException {
        Collected answer = new Collected();
        long total = 32 << 20;
        loop.execute(() -> {
            HttpClientCall call =
                    client.open(loop, here(server.port()), "POST", "/echo", Metadata.EMPTY, -1, SECOND, answer);
            Bytes piece = Bytes.of(new byte[32_768]);
            long[] left = {total};
            Runnable fill = () -> {
                while (left[0] > 0 && call.writable()) {
                    call.write(piece);
                    left[0] -= piece.length();
                }
                if (left[0] == 0) call.endBody();
            };
            call.onWritable(fill);
            fill.run();
        });
        answer.await();
        assertThat(answer.failure).isEmpty();
        assertThat(answer.received.get()).isEqualTo(total);
    }

    @Test
    void bytesOutsideTheHeapAreTheSendersAgainWhenTheyAreSent() throws IOException {
        Collected answer = new Collected();
        ByteBuffer piece = ByteBuffer.allocateDirect(100_000);
        loop.execute(() -> {
            HttpClientCall call =
                    client.open(loop, here(server.port()), "POST", "/echo", Metadata.EMPTY, -1, SECOND, answer);
            int[] sent = {0};
            new Runnable() {
                @Override
                public void run() {
                    if (sent[0] == 8) {
                        call.endBody();
                        return;
                    }
                    piece.clear();
                    while (piece.hasRemaining()) piece.put((byte) sent[0]);
                    sent[0]++;
                    call.write(piece.flip(), this);
                }
            }.run();
        });
        assertThat(answer.await().failure).isEmpty();
        byte[] body = answer.body.toByteArray();
        assertThat(body).hasSize(800_000);
        for (int at = 0; at < body.length; at++) assertThat(body[at]).isEqualTo((byte) (at / 100_000));
    }

    @Test
    void anAnswerBeforeTheBodyIsCompleteEndsTheCall() throws IOException {
        Collected answer = new Collected();
        loop.execute(() -> client.open(loop, here(server.port()), "POST", "/refuse", Metadata.EMPTY, -1, SECOND, answer)
                .write(Bytes.utf8("begun")));
        assertThat(answer.await().status).isEqualTo(412);
        assertThat(answer.body.toString(StandardCharsets.UTF_8)).isEqualTo("no");
    }

    @Test
    void aCallerThatDoesNotReadIsNotFlooded() throws IOException {
        Collected answer = new Collected();
        CompletableFuture<HttpClientCall> opened = new CompletableFuture<>();
        loop.execute(() -> {
            HttpClientCall call =
                    client.open(loop, here(server.port()), "GET", "/endless", Metadata.EMPTY, 0, SECOND, answer);
            call.pause(true);
            opened.complete(call);
        });
        HttpClientCall call = opened.orTimeout(5, TimeUnit.SECONDS).join();
        CompletableFuture<Long> later = new CompletableFuture<>();
        loop.execute(() -> {
            var unused = loop.schedule(() -> later.complete(answer.received.get()), SECOND / 5);
        });
        assertThat(later.orTimeout(5, TimeUnit.SECONDS).join()).isLessThan(1 << 20);
        loop.execute(() -> call.pause(false));
        assertThat(answer.head.orTimeout(5, TimeUnit.SECONDS).join()).isEqualTo(200);
        loop.execute(call::abort);
        CompletableFuture<Boolean> ended = new CompletableFuture<>();
        loop.execute(() -> ended.complete(call.writable()));
        assertThat(ended.orTimeout(5, TimeUnit.SECONDS).join()).isFalse();
        assertThat(answer.done).isNotDone();
    }

    @Test
    void whatNoRequestMayHoldIsToldToTheCaller() throws Exception {
        assertThat(get(client, here(server.port()), "/a\u007f").failure)
                .isEqualTo("net/url: invalid character in a path");
        assertThat(get(client, new HttpTarget(false, "a\nb", 1), "/").failure)
                .isEqualTo("net/url: invalid character in host name");
        Collected answer = new Collected();
        client.open(loop, here(server.port()), "GET", "/", Metadata.of("Authorization", "\u007f"), 0, SECOND, answer);
        answer.done.get(5, TimeUnit.SECONDS);
        assertThat(answer.failure).isEqualTo("net/http: invalid header field value for \"Authorization\"");
    }

    @Test
    void failuresAreToldInGosWords() throws IOException {
        int closed = Ports.reserve();
        assertThat(get(client, here(closed), "/").failure)
                .isEqualTo("dial tcp 127.0.0.1:" + closed + ": connect: connection refused");
        assertThat(get(client, new HttpTarget(true, "127.0.0.1", closed), "/").failure)
                .isEqualTo("TLS is not set up");
        assertThat(answerOf("").failure).isEqualTo("EOF");
        assertThat(answerOf("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n5\r\nhe").failure)
                .isEqualTo("unexpected EOF");
        assertThat(answerOf("SSH-2.0-OpenSSH\r\n\r\n").failure).startsWith("malformed HTTP response");
        assertThat(answerOf("HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok").status)
                .isEqualTo(200);
    }

    @Test
    void whateverIsAnsweredEndsInOneWay() throws IOException {
        long seed = Seed.value();
        int count = Seed.count(100);
        SplittableRandom random = new SplittableRandom(seed);
        List<String> samples = List.of(
                "HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\nhello",
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\nX-A: b\r\n\r\n5\r\nhello\r\n0\r\n\r\n",
                "HTTP/1.1 204 No Content\r\nConnection: close\r\n\r\n",
                "HTTP/1.0 200 OK\r\n\r\nuntil the end");
        for (String sample : samples) {
            assertThat(answerOf(sample).failure).isEmpty();
            assertThat(answerOf(sample.substring(0, 5)).failure).isNotEmpty();
        }
        for (int round = 0; round < count; round++) {
            char[] said = samples.get(random.nextInt(samples.size())).toCharArray();
            for (int flips = random.nextInt(4); flips > 0; flips--) {
                said[random.nextInt(said.length)] = (char) random.nextInt(128);
            }
            Collected answer = answerOf(new String(said, 0, random.nextInt(said.length / 2, said.length + 1)));
            assertThat(answer.failure.isEmpty() ? answer.status : 1)
                    .as("seed %d", seed)
                    .isPositive();
        }
    }

    private Collected answerOf(String said) throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            AtomicInteger asked = new AtomicInteger();
            Thread.ofVirtual().start(() -> {
                try (Socket accepted = socket.accept()) {
                    InputStream in = accepted.getInputStream();
                    String head = "";
                    while (!head.endsWith("\r\n\r\n")) head += (char) in.read();
                    asked.incrementAndGet();
                    accepted.getOutputStream().write(said.getBytes(StandardCharsets.US_ASCII));
                } catch (IOException broken) {
                    throw new AssertionError(broken);
                }
            });
            Collected answer = get(client, here(socket.getLocalPort()), "/");
            assertThat(asked).hasValue(1);
            return answer;
        }
    }

    @Test
    void anExpiredNameIsAskedAgainAndTriedAtEachAddress() throws IOException {
        InetAddress nobody = InetAddress.getByAddress(new byte[] {127, 0, 0, 2});
        InetAddress somebody = InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
        List<InetAddress[]> known = new ArrayList<>();
        known.add(new InetAddress[] {nobody, nobody});
        known.add(new InetAddress[] {nobody, somebody});
        NettyHttpClient resolving = new NettyHttpClient(
                server.loops,
                null,
                null,
                1,
                new Lookups<>(unused -> new Lookups.Found<>(List.of(known.removeFirst()), "", 0)));
        HttpTarget target = new HttpTarget(false, "member", server.port());
        assertThat(get(resolving, target, "/hello").failure)
                .isEqualTo("dial tcp member:" + server.port() + ": connect: connection refused");
        assertThat(get(resolving, target, "/hello").status).isEqualTo(200);
        assertThat(known).isEmpty();
    }

    /**
     * The time until the kernel's next keep-alive probe on each of a port's connections, in hundredths of a second; -1
     * if there is none.
     */
    private static List<Integer> probesOf(int port) throws IOException {
        List<Integer> probes = new ArrayList<>();
        for (String table : new String[] {"/proc/net/tcp", "/proc/net/tcp6"}) {
            for (String line : Files.readAllLines(Path.of(table))) {
                String[] fields = line.strip().split(" +", -1);
                boolean open = fields[3].equals("01");
                if (!open || !(fields[1] + fields[2]).matches(".*:%04X.*".formatted(port))) continue;
                String[] timer = fields[5].split(":", -1);
                probes.add(timer[0].equals("02") ? Integer.parseInt(timer[1], 16) : -1);
            }
        }
        return probes;
    }

    @Test
    void silentConnectionsAreProbedAtBothEnds() throws IOException {
        assertThat(get(client, here(server.port()), "/hello").status).isEqualTo(200);
        assertThat(probesOf(server.port())).hasSize(2).allMatch(left -> left > 0 && left <= 3000);
    }
}
