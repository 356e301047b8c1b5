package io.binnacle.packager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code packages/central} against a stand-in for the publisher portal. */
final class CentralTest {

    @Test
    void anUploadCountsOnlyOnceItIsFoundValid(@TempDir Path temp) throws IOException {
        assertThat(upload(temp, "VALIDATED")).isEqualTo("deployment 7 is valid\n");
        assertThatThrownBy(() -> upload(temp, "VALIDATING", "FAILED")).hasMessageContainingAll("refused", "FAILED");
    }

    private static String upload(Path temp, String... states) throws IOException {
        Iterator<String> next = List.of(states).iterator();
        HttpServer portal = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        portal.createContext("/api/v1/publisher/", call -> {
            try (call) {
                boolean asks = call.getRequestURI().toString().endsWith("/status?id=7");
                boolean known = "Bearer token".equals(call.getRequestHeaders().getFirst("Authorization"));
                String body = asks ? "{\"deploymentState\": \"" + next.next() + "\"}" : "7";
                call.sendResponseHeaders(known ? 200 : 401, 0);
                call.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
            }
        });
        portal.start();
        try {
            String url = "CENTRAL_URL=http://127.0.0.1:" + portal.getAddress().getPort();
            String bundle = Files.writeString(temp.resolve("bundle.zip"), "zip").toString();
            return new Workspace(Path.of(".."), temp)
                    .ask(List.of("env", url, "CENTRAL_TOKEN=token", "./central", bundle));
        } finally {
            portal.stop(0);
        }
    }
}
