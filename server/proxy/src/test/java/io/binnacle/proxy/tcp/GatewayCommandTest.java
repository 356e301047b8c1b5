package io.binnacle.proxy.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.base.SharedFolder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The gateway's command line behaves as in etcd, and connections are routed to reachable endpoints. */
class GatewayCommandTest {

    private static final InetAddress LOCAL = InetAddress.getLoopbackAddress();

    @Test
    void everyRecordedRunThatEndsPrintsTheSameAndEndsTheSame() throws Exception {
        int compared = 0;
        for (JsonNode row : SharedFolder.jsonLines("golden/server/subcommands.jsonl")) {
            List<String> line = new ArrayList<>();
            row.get("argv").forEach(word -> line.add(word.asText()));
            if (!line.getFirst().equals("gateway") || row.get("exit").isNull()) continue;
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            ByteArrayOutputStream err = new ByteArrayOutputStream();

            int exit = new GatewayCommand(out, new PrintStream(err, true, StandardCharsets.UTF_8), () -> {
                        throw new AssertionError("it begins to serve: " + line);
                    })
                    .run(line);

            String log = row.get("stderr").asText();
            assertThat(out.toString(StandardCharsets.UTF_8))
                    .as("%s", line)
                    .isEqualTo(row.get("stdout").asText());
            assertThat(err.toString(StandardCharsets.UTF_8)).as("%s", line).isEqualTo(log.startsWith("{") ? "" : log);
            assertThat(exit).as("%s", line).isEqualTo(row.get("exit").asInt());
            compared++;
        }
        assertThat(compared).isGreaterThanOrEqualTo(8);
    }

    @Test
    void ofAUrlOnlyHostAndPortCount() {
        for (String url :
                new String[] {"http://[::1]:1/", "HTTP://[::1]:1/v3?a=b", "http://user:pw@[::1]:1", "tcp://[::1]:1"}) {
            ByteArrayOutputStream out = new ByteArrayOutputStream();

            int exit = new GatewayCommand(out, System.err, () -> {})
                    .run(List.of("gateway", "start", "--endpoints=" + url, "--listen-addr=[::1]:1"));

            assertThat(exit).isEqualTo(1);
            assertThat(out.toString(StandardCharsets.UTF_8))
                    .as(url)
                    .contains("([::1]:1->")
                    .contains("should not resolve to the gateway");
        }
    }

    /** Starts a server that answers each connection with its name and an echo of the input. */
    private static ServerSocket echo(String name) throws IOException {
        ServerSocket server = new ServerSocket(0, 10, LOCAL);
        Thread.ofVirtual().start(() -> {
            try {
                while (true) {
                    Socket client = server.accept();
                    Thread.ofVirtual().start(() -> {
                        try (client) {
                            client.getOutputStream().write(name.getBytes(StandardCharsets.UTF_8));
                            client.getInputStream().transferTo(client.getOutputStream());
                        } catch (IOException gone) {
                            assertThat(gone).isNotNull(); // the client may disconnect at any time
                        }
                    });
                }
            } catch (IOException closed) {
                assertThat(server.isClosed()).isTrue();
            }
        });
        return server;
    }

    private static Endpoint at(ServerSocket server) {
        return new Endpoint("127.0.0.1", server.getLocalPort(), 0, 0);
    }

    private static TcpProxy proxy(ServerSocket socket, Endpoint... members) {
        Endpoints endpoints = new Endpoints(List.of(members), new SplittableRandom(1));
        return new TcpProxy(socket, endpoints, TimeUnit.MINUTES.toNanos(1), 10);
    }

    private static void serve(TcpProxy proxy) {
        Thread.ofVirtual().start(() -> {
            try {
                proxy.run();
            } catch (InterruptedException never) {
                throw new AssertionError(never);
            }
        });
    }

    private static String ask(ServerSocket gateway, String word) throws IOException {
        try (Socket client = new Socket(LOCAL, gateway.getLocalPort())) {
            client.setSoTimeout(20_000);
            client.getOutputStream().write(word.getBytes(StandardCharsets.UTF_8));
            byte[] answer = client.getInputStream().readNBytes(1 + word.length());
            return new String(answer, StandardCharsets.UTF_8);
        }
    }

    @Test
    void clientsBeyondTheLimitWaitUntilOneLeaves() throws Exception {
        try (ServerSocket member = new ServerSocket(0, 10, LOCAL);
                ServerSocket socket = new ServerSocket(0, 10, LOCAL);
                TcpProxy proxy =
                        new TcpProxy(socket, new Endpoints(List.of(at(member)), new SplittableRandom(1)), 0, 1);
                Socket first = new Socket(LOCAL, socket.getLocalPort());
                Socket second = new Socket(LOCAL, socket.getLocalPort())) {
            serve(proxy);
            first.getOutputStream().write(1);
            second.getOutputStream().write(2);
            try (Socket forwarded = member.accept()) {
                assertThat(forwarded.getInputStream().read()).isEqualTo(1);
                member.setSoTimeout(200);
                assertThatThrownBy(member::accept).isInstanceOf(SocketTimeoutException.class);
            }
            member.setSoTimeout(20_000);
            try (Socket forwarded = member.accept()) {
                assertThat(forwarded.getInputStream().read()).isEqualTo(2);
            }
        }
    }

    @Test
    void theLimitFollowsTheDescriptorsAndTheHeap() {
        assertThat(TcpProxy.connectionsMax(1000, 1L << 30)).isEqualTo(452);
        assertThat(TcpProxy.connectionsMax(65_000, 128 << 20)).isEqualTo(819);
        assertThat(TcpProxy.connectionsMax(0, 128 << 20)).isEqualTo(1);
    }

    @Test
    void connectionsGoToTheMembersInTurnAndPastThoseThatAreDown() throws Exception {
        ServerSocket down = new ServerSocket(0, 1, LOCAL);
        Endpoint absent = at(down);
        down.close();
        try (ServerSocket a = echo("a");
                ServerSocket b = echo("b");
                ServerSocket socket = new ServerSocket(0, 10, LOCAL);
                TcpProxy proxy = proxy(socket, absent, at(a), at(b))) {
            serve(proxy);
            List<String> answers = new ArrayList<>();
            for (int asked = 0; asked < 4; asked++) answers.add(ask(socket, "hello"));

            assertThat(answers).containsOnly("ahello", "bhello").contains("ahello", "bhello");
        }
    }

    /**
     * Counts the established sockets, at either end of a port's connections, whose keepalive probe is due within 15 s.
     */
    private static int probedEnds(int port) throws IOException {
        int probed = 0;
        for (String table : new String[] {"/proc/net/tcp", "/proc/net/tcp6"}) {
            for (String line : Files.readAllLines(Path.of(table))) {
                String[] fields = line.strip().split(" +", -1);
                String[] timer = fields[5].split(":", -1);
                boolean ours =
                        fields[3].equals("01") && (fields[1] + " " + fields[2]).matches(".*:%04X\\b.*".formatted(port));
                if (ours && timer[0].equals("02") && Integer.parseInt(timer[1], 16) <= 1500) probed++;
            }
        }
        return probed;
    }

    @Test
    void silentConnectionsAreProbedOnBothSides() throws Exception {
        try (ServerSocket member = echo("a");
                ServerSocket socket = new ServerSocket(0, 10, LOCAL);
                TcpProxy proxy = proxy(socket, at(member))) {
            serve(proxy);
            try (Socket client = new Socket(LOCAL, socket.getLocalPort())) {
                client.setSoTimeout(20_000);
                assertThat(client.getInputStream().read()).isEqualTo('a');
                assertThat(probedEnds(socket.getLocalPort())).isEqualTo(1);
                assertThat(probedEnds(member.getLocalPort())).isEqualTo(1);
            }
        }
    }

    @Test
    void aMemberThatAnswersAgainIsUsedAgain() throws Exception {
        // No thread may accept on it: the port would stay open until that thread had woken.
        ServerSocket first = new ServerSocket(0, 10, LOCAL);
        Endpoints endpoints = new Endpoints(List.of(at(first)), new SplittableRandom(1));
        first.close();
        try (ServerSocket socket = new ServerSocket(0, 10, LOCAL);
                TcpProxy proxy = new TcpProxy(socket, endpoints, TimeUnit.MILLISECONDS.toNanos(50), 10)) {
            serve(proxy);
            try (Socket client = new Socket(LOCAL, socket.getLocalPort())) {
                client.setSoTimeout(20_000);
                assertThat(client.getInputStream().read()).as("nobody is there").isEqualTo(-1);
            }
            assertThat(endpoints.inactive()).hasSize(1);
            try (ServerSocket again =
                    new ServerSocket(endpoints.all().getFirst().port(), 10, LOCAL)) {
                again.setSoTimeout(20_000);
                again.accept().close(); // the reachability probe
                long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
                while (!endpoints.inactive().isEmpty() && System.nanoTime() < end) Thread.onSpinWait();
                assertThat(endpoints.inactive()).isEmpty();
            }
        }
    }

    @Test
    void lowPrioritiesComeFirstAndWeightsShareThem() {
        Endpoint often = new Endpoint("often", 1, 1, 90);
        Endpoint seldom = new Endpoint("seldom", 1, 1, 10);
        Endpoint spare = new Endpoint("spare", 1, 2, 50);
        Endpoints endpoints = new Endpoints(List.of(spare, often, seldom), new SplittableRandom(7));
        Map<Endpoint, Integer> chosen = new HashMap<>();
        for (int count = 0; count < 10_000; count++) {
            chosen.merge(java.util.Objects.requireNonNull(endpoints.next()), 1, Integer::sum);
        }

        assertThat(chosen).doesNotContainKey(spare);
        assertThat(chosen.get(often)).isBetween(8_700, 9_300);
        endpoints.deactivate(often);
        endpoints.deactivate(seldom);
        assertThat(endpoints.next()).isEqualTo(spare);
        endpoints.deactivate(spare);
        assertThat(endpoints.next()).isNull();
        endpoints.activate(seldom);
        assertThat(endpoints.next()).isEqualTo(seldom);
    }
}
