package io.binnacle.etcdbrctl.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.base.json.JsonObject;
import io.binnacle.command.CommandFailure;
import io.binnacle.etcdbrctl.cli.Invocations;
import io.binnacle.etcdbrctl.http.SelfSigned;
import io.binnacle.toolkit.web.Request;
import io.binnacle.toolkit.web.Response;
import io.binnacle.toolkit.web.WebServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Renews a Lease on a stand-in for the API server that gives prepared responses. */
@Tag("slow")
class KubernetesLeaseTest {
    private final Path folder;
    private final SelfSigned client;

    private final List<Request> requests = new CopyOnWriteArrayList<>();
    private final BlockingQueue<Response> responses = new LinkedBlockingQueue<>();

    @AutoClose
    private final WebServer api;

    KubernetesLeaseTest(@TempDir Path folder) throws Exception {
        this.folder = folder;
        client = SelfSigned.in(folder, "client");
        WebServer.Handler lease = request -> {
            requests.add(request);
            return Objects.requireNonNullElse(responses.poll(), Response.json("{}"));
        };
        api = WebServer.start(
                Invocations.LOOPBACK,
                SelfSigned.in(folder, "ca").trusting(client),
                Map.of("/apis/coordination.k8s.io/v1/namespaces/test/leases/full", lease),
                Invocations.NO_LOG);
        Files.writeString(folder.resolve("token"), "first\n");
    }

    private KubernetesLease inPod(String name) throws CommandFailure {
        return new KubernetesLease(
                Invocations.console(Map.of(
                        "KUBERNETES_SERVICE_HOST",
                        "127.0.0.1",
                        "KUBERNETES_SERVICE_PORT",
                        "" + api.port(),
                        "POD_NAMESPACE",
                        "test")),
                folder,
                name);
    }

    private KubernetesLease asUser(String user) throws IOException, CommandFailure {
        Path file = Files.writeString(folder.resolve("kubeconfig"), """
            current-context: ours
            contexts: [{name: other, context: {cluster: none}}, {name: ours, context: {cluster: c, user: u}}]
            clusters: [{name: c, cluster: {server: "https://127.0.0.1:%s/", certificate-authority: ca.crt}}]
            users: [{name: u, user: {%s}}]
            """.formatted(api.port(), user));
        return new KubernetesLease(
                Invocations.console(Map.of("KUBECONFIG", file.toString(), "POD_NAMESPACE", "test")), folder, "full");
    }

    @Test
    void aPodUsesItsCurrentToken() throws Exception {
        KubernetesLease lease = inPod("full");
        lease.renew("1", Instant.EPOCH, new JsonObject());
        Files.writeString(folder.resolve("token"), "second");
        lease.renew("2", Instant.EPOCH, new JsonObject());

        assertThat(requests)
                .extracting(request -> request.header("Authorization"))
                .containsExactly("Bearer first", "Bearer second");
    }

    @Test
    void aKubeconfigMayHoldAClientCertificate() throws Exception {
        String key = Base64.getEncoder().encodeToString(Files.readAllBytes(client.key()));
        asUser("client-certificate: client.crt, client-key-data: " + key).renew("1", Instant.EPOCH, new JsonObject());

        assertThat(requests).singleElement().matches(Request::certified);
    }

    @Test
    void aLaterSnapshotThatAnotherWriterRecordsMeanwhileIsKept() throws Exception {
        responses.add(Response.json("{\"metadata\":{\"resourceVersion\":\"7\"}}"));
        responses.add(Response.empty(409));
        responses.add(Response.json("{\"spec\":{\"renewTime\":\"1970-01-01T00:00:01.000000Z\"}}"));
        inPod("full").advance("1", Instant.EPOCH);

        assertThat(requests).extracting(Request::method).containsExactly("GET", "PATCH", "GET");
        assertThat(requests.get(1).body().toUtf8()).contains("\"resourceVersion\":\"7\"");
    }

    @Test
    void mistakesAreNamed() {
        assertThatThrownBy(() -> inPod("absent").advance("1", Instant.EPOCH))
                .hasMessageContaining("test/absent: it does not exist");
        assertThatThrownBy(() -> inPod("../full")).hasMessageContaining("must be a Kubernetes name");
        assertThatThrownBy(() -> asUser("exec: {command: login}")).hasMessageContaining("plugins are not supported");
        assertThatThrownBy(() -> asUser("token: two s3crets"))
                .hasMessageContaining("one word")
                .hasMessageNotContaining("s3cret");
    }
}
