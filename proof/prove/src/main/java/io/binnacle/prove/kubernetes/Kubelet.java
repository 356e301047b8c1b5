package io.binnacle.prove.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import io.binnacle.prove.process.Loop;
import io.binnacle.prove.process.Texts;
import io.binnacle.prove.process.ToolRun;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The program behind a host's {@code kubelet.service}: as much of a kubelet as kubeadm needs. It registers the node,
 * runs the static pods, each on a thread of its own, and publishes a pod's mirror once the pod is ready.
 */
final class Kubelet {
    static final String MANIFESTS = "/etc/kubernetes/manifests";
    private static final Path KUBECONFIG = Path.of("/etc/kubernetes/kubelet.conf");
    private static final Duration TURN = Duration.ofMillis(250);
    private static final int HEALTH_PORT = 10248;

    private final Images images;
    private final String node;
    private final Api api;
    private final Map<Path, Loop> pods = new HashMap<>();

    private Kubelet(Images images, String node, Api api) {
        this.images = images;
        this.node = node;
        this.api = api;
    }

    /** Takes the directory of {@link Images}, the node's name and address, and the version of Kubernetes. */
    static void main(String[] args) throws IOException {
        Thread.setDefaultUncaughtExceptionHandler(Loop::fail);
        if (!Files.exists(KUBECONFIG)) { // instead of the TLS bootstrap
            ToolRun.of("kubeadm", "init", "phase", "kubeconfig", "kubelet", "--kubernetes-version", args[3])
                    .output();
        }
        HttpServer health = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), HEALTH_PORT), 0);
        health.createContext("/healthz", exchange -> {
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        health.start(); // its thread keeps the process alive
        Api api = Api.of(Texts.read(KUBECONFIG), Path.of("/run/kubelet"), List.of(args[2]));
        Kubelet kubelet = new Kubelet(new Images(Path.of(args[0])), args[1], api);
        var _ = new Loop("manifests", TURN, kubelet::scan);
        kubelet.register();
    }

    static void log(String line) {
        System.out.println(Instant.now() + " " + line);
    }

    private void register() {
        api.apply(
                "/api/v1/nodes/" + node,
                "{apiVersion: v1, kind: Node, metadata: {labels: {kubernetes.io/hostname: " + node + "}}}");
    }

    private void scan() {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(Path.of(MANIFESTS), "*.yaml")) {
            for (Path file : files) pods.computeIfAbsent(file, _ -> new Loop(file.toString(), TURN, new Worker(file)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean publish(StaticPod pod) {
        Https.Reply owner = api.tryGet("/api/v1/nodes/" + node);
        if (!owner.ok()) return false;
        JsonNode mirror = pod.mirror(owner.json());
        api.send("DELETE", Api.SYSTEM_PODS + "/" + Api.name(mirror) + "?gracePeriodSeconds=0", "");
        Https.Reply created = api.send("POST", Api.SYSTEM_PODS, mirror.toString());
        log(created.ok() ? "published " + pod.name() : "cannot publish " + pod.name() + ": " + created);
        return created.ok();
    }

    /** Keeps a container in step with one manifest file. */
    private final class Worker implements Runnable {
        private final Path file;
        private String manifest = "";
        private @Nullable Container container;
        private boolean published;

        Worker(Path file) {
            this.file = file;
        }

        @Override
        public void run() {
            try {
                follow(read());
            } catch (IOException | InterruptedException e) {
                throw new IllegalStateException("cannot run " + file, e);
            }
        }

        private void follow(String wanted) throws IOException, InterruptedException {
            if (container == null) {
                if (wanted.isEmpty()) return;
                StaticPod pod = new StaticPod(Texts.yaml(wanted));
                container = new Container(pod, images.command(pod));
                manifest = wanted;
                published = false;
            } else if (!wanted.equals(manifest) || !container.supervise()) {
                container.stop();
                container = null;
            } else if (!published && container.isReady()) {
                published = publish(container.pod());
            }
        }

        private String read() throws IOException {
            try {
                return Files.readString(file);
            } catch (NoSuchFileException removed) {
                return "";
            }
        }
    }
}
