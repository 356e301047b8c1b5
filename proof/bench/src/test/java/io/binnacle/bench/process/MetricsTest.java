package io.binnacle.bench.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class MetricsTest {
    /** etcd sends its metrics in chunks, which may end anywhere. */
    @Test
    void aValueThatSpansTwoChunksIsReadWhole() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/metrics", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            try (OutputStream body = exchange.getResponseBody()) {
                body.write("calls_total 12".getBytes(StandardCharsets.UTF_8));
                body.flush();
                body.write("34\n".getBytes(StandardCharsets.UTF_8));
            }
        });
        server.start();
        try {
            assertThat(Metrics.scrape(server.getAddress().getPort()).sum("calls_total"))
                    .isEqualTo(1234);
        } finally {
            server.stop(0);
        }
    }
}
