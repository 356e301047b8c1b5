package io.binnacle.etcd;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.binnacle.server.boot.EmbeddedMember;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Test helpers that start a complete member on loopback and send it JSON requests. */
public final class MemberUnderTest {

    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final JsonMapper JSON = JsonMapper.builder().build();

    private MemberUnderTest() {}

    /** The flags of a member on loopback, but for those that say who founds its cluster. Port 0 means any port. */
    public static List<String> flags(Path directory, int peerPort, int clientPort, String... more) {
        String peer = "http://127.0.0.1:" + peerPort;
        String client = "http://127.0.0.1:" + clientPort;
        List<String> flags = new ArrayList<>(List.of(
                "--data-dir=" + directory,
                "--listen-peer-urls=" + peer,
                "--initial-advertise-peer-urls=" + peer,
                "--listen-client-urls=" + client,
                "--advertise-client-urls=" + client));
        flags.addAll(List.of(more));
        return flags;
    }

    /** Starts a single-member cluster without waiting for it to be ready. */
    static EmbeddedMember begin(Path directory, int peerPort, int clientPort, String... more)
            throws IOException, InterruptedException {
        List<String> flags = flags(directory, peerPort, clientPort, more);
        flags.addFirst("--initial-cluster=default=http://127.0.0.1:" + peerPort); // a later flag replaces it
        return EmbeddedMember.start(flags);
    }

    /** Starts a member and waits until it serves clients. */
    public static EmbeddedMember start(Path directory, int peerPort, int clientPort, String... more) throws Exception {
        EmbeddedMember member = begin(directory, peerPort, clientPort, more);
        member.ready().get(60, TimeUnit.SECONDS);
        return member;
    }

    static JsonNode ask(int clientPort, String path, String body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + clientPort + "/v3/" + path))
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        return JSON.readTree(
                HTTP.send(request, HttpResponse.BodyHandlers.ofString()).body());
    }

    /** Waits until the cluster has a version, without which no member can join. */
    static void awaitClusterVersion(int clientPort) throws Exception {
        HttpRequest version = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + clientPort + "/version"))
                .build();
        while (HTTP.send(version, HttpResponse.BodyHandlers.ofString()).body().contains("not_decided")) {
            Thread.onSpinWait();
        }
    }
}
