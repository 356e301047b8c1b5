package io.binnacle.prove.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.binnacle.toolkit.web.Request;
import io.binnacle.toolkit.web.Response;
import io.binnacle.toolkit.web.WebServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** A stand-in for the Kubernetes API that applies merge patches to Leases, all of which exist and start empty. */
final class LeaseApi implements AutoCloseable {
    private static final String LEASES = "/apis/coordination.k8s.io/v1/namespaces/shoot--test/leases/";
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Map<String, ObjectNode> leases = new HashMap<>();
    private final WebServer server;

    /** Starts serving, and points the pod's KUBECONFIG here. */
    LeaseApi(Pod pod) throws IOException {
        server = WebServer.start(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Map.of(LEASES, this::serve), Pod.ERRORS);
        Path file = Files.writeString(pod.folder.resolve("kubeconfig"), """
            current-context: test
            contexts: [{name: test, context: {cluster: test}}]
            clusters: [{name: test, cluster: {server: "http://127.0.0.1:%s"}}]
            """.formatted(server.port()));
        pod.environment.put("KUBECONFIG", file.toString());
    }

    private synchronized Response serve(Request request) throws IOException {
        ObjectNode lease = leases.computeIfAbsent(
                request.target().getPath().substring(LEASES.length()), _ -> JSON.createObjectNode());
        if (request.method().equals("PATCH")) {
            if (!request.header("Content-Type").equals("application/merge-patch+json")) return Response.empty(415);
            JSON.readerForUpdating(lease).readValue(request.body().toUtf8());
        }
        return Response.json(lease.toString());
    }

    synchronized JsonNode lease(String name) {
        return leases.getOrDefault(name, JSON.createObjectNode()).deepCopy();
    }

    @Override
    public void close() {
        server.close();
    }
}
