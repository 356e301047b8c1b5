package io.binnacle.member.replication.transport.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.base.SharedFolder;
import io.binnacle.member.state.commands.SemVer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Valid and invalid requests recorded against a real member get the same responses. */
class DirectRequestsTest {

    private final Path folder;

    DirectRequestsTest(@TempDir Path folder) {
        this.folder = folder;
    }

    private record Answer(String line, Map<String, String> headers, String body) {
        static Answer of(String text) {
            String[] parts = text.split("\r\n\r\n", 2);
            String[] lines = parts[0].split("\r\n", -1);
            Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
            for (int at = 1; at < lines.length; at++) {
                headers.put(lines[at].split(": ", 2)[0], lines[at].split(": ", 2)[1]);
            }
            headers.remove("Date");
            String body = parts[1];
            if ("chunked".equals(headers.remove("Transfer-Encoding"))) {
                // etcd cuts this response short; Binnacle completes it.
                body = body.split("\r\n", -1)[1];
                headers.put("Content-Length", Integer.toString(body.length()));
            }
            if (body.startsWith("{\"OK\":true")) {
                assertThat(body).matches("\\{\"OK\":true,\"Now\":\"[0-9T:.-]+Z\"}\n");
                body = "{\"OK\":true}";
                headers.remove("Content-Length");
            }
            return new Answer(lines[0], headers, body);
        }
    }

    @Test
    void everyRecordedRequestToTheTransportIsAnsweredAlike() throws IOException {
        long removed = id("c", "memberId");
        String recordedVersion = "X-Server-Version: " + SharedFolder.etcdRelease("3.7") + "\r";
        String ourVersion = "X-Server-Version: " + SemVer.SERVER + "\r";
        LocalPeer self = new LocalPeer(
                id("a", "memberId"), id("a", "clusterId"), List.of("http://127.0.0.1:12103"), SemVer.SERVER);
        int compared = 0;
        try (TestMember member = new TestMember(self, folder, 0)) {
            member.transport.addPeer(id("b", "memberId"), List.of("http://127.0.0.1:1"));
            for (JsonNode row : SharedFolder.json(SharedFolder.etcd("peer/cluster-3.7/direct-requests.json"))) {
                String request = row.get("request").asText();
                if (!request.contains(" /raft")) continue;
                if (request.contains(Long.toHexString(removed))) member.removed.add(removed);
                assertThat(Answer.of(answer(member.port, request)))
                        .as(row.get("name").asText())
                        .isEqualTo(Answer.of(row.get("response").asText().replace(recordedVersion, ourVersion)));
                compared++;
            }
            assertThat(member.received).isEmpty();
        }
        System.out.println("requests answered as etcd does: " + compared);
        assertThat(compared).isGreaterThan(20);
    }

    private static long id(String member, String field) throws IOException {
        JsonNode manifest = SharedFolder.json(SharedFolder.etcd("data/cluster-3.7-" + member + "/manifest.json"));
        return Long.parseUnsignedLong(manifest.get(field).asText(), 16);
    }

    private static String answer(int port, String request) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(10_000);
            socket.getOutputStream().write(request.getBytes(StandardCharsets.ISO_8859_1));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }
}
