package io.binnacle.rpc.netty;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.rpc.Metadata;
import io.netty.channel.epoll.Epoll;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A socket that has megabytes in the kernel asks for more only after many seconds, although its client reads. */
@LongTest
@Covers(
        seconds = 15,
        paths = {"rpc/flow/", "rpc/netty/WriteGate"})
class SlowReaderTest {

    private static final int RESPONSE_BYTES = 20 << 20;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSlowReaderStaysWhileOneThatHasStoppedIsClosed(boolean epoll) throws Exception {
        ServerMemory memory = new ServerMemory(DirectMemory.ofProcess(), RESPONSE_BYTES);
        Queue<ServerMemory.Eviction> evictions = new ConcurrentLinkedQueue<>();
        memory.onEviction(evictions::add);
        try (TestServer server = new TestServer(epoll && Epoll.isAvailable(), memory, System::nanoTime)) {
            server.serve(exchange -> exchange.respond(200, Metadata.EMPTY, Bytes.of(new byte[RESPONSE_BYTES])));
            Socket slow = ask(server);
            Socket stopped = ask(server);
            for (int read = 0; read < 70 || (evictions.isEmpty() && read < 300); read++) {
                assertThat(slow.getInputStream().readNBytes(10_000)).hasSize(10_000);
                Thread.sleep(100); // the client's pace
            }
            assertThat(evictions)
                    .extracting(ServerMemory.Eviction::remoteAddress)
                    .containsExactly("127.0.0.1:" + stopped.getLocalPort());
        }
    }

    private static Socket ask(TestServer server) throws Exception {
        Socket socket = server.own(new Socket(InetAddress.getLoopbackAddress(), server.port()));
        socket.getOutputStream().write("GET / HTTP/1.1\r\nHost: a\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        return socket;
    }
}
