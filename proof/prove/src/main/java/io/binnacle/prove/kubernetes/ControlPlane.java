package io.binnacle.prove.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.prove.process.Texts;
import io.binnacle.prove.process.Waiting;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The hosts that kubeadm has made into a control plane, and one more where kwok plays the workers. */
final class ControlPlane {
    static final String ADMIN = "/etc/kubernetes/admin.conf";
    static final int WORKERS = 5;
    private static final String DEPLOYMENT = "/apis/apps/v1/namespaces/default/deployments/web";

    private final Site site;
    private final List<Host> hosts = new ArrayList<>();
    private final Host workers;
    private final Api api;
    private int release;
    private long retriedPods;

    /** Runs {@code kubeadm init} on the host. */
    ControlPlane(Site site, Host first, String configuration) throws IOException {
        this.site = site;
        configure(configuration);
        enlist(first);
        first.follow("init");
        api = Api.of(
                first.read(ADMIN),
                site.folder("admin"),
                Site.CONTROL_HOSTS.stream().map(site::address).toList());
        workers = site.boot(Site.WORKERS);
        Texts.write(workers.file(ADMIN), first.read(ADMIN));
        Texts.write(workers.file("/etc/kwok.yaml"), Texts.resource(ControlPlane.class, "kwok.yaml"));
        workers.define(
                "kwok",
                List.of(
                        site.programs().kubernetes() + "/kwok",
                        "--kubeconfig=" + ADMIN,
                        "--config=/etc/kwok.yaml",
                        "--manage-all-nodes",
                        "--node-lease-duration-seconds=40"));
        workers.run("systemctl start kwok");
        for (int i = 0; i < WORKERS; i++) live().apply("/api/v1/nodes/worker-" + i, "{apiVersion: v1, kind: Node}");
        awaitPods(first);
    }

    /** Starts a control plane on the first host. */
    static ControlPlane init(Site site, String configuration) throws IOException {
        return new ControlPlane(site, site.boot(Site.CONTROL_HOSTS.getFirst()), configuration);
    }

    /** Writes the file that the manual calls {@code kubeadm.yaml}. */
    void configure(String configuration) {
        Texts.write(site.home().resolve("kubeadm.yaml"), configuration);
    }

    /** Boots a host and runs {@code kubeadm join} on it. */
    void join(String name) throws IOException {
        String command = hosts.getFirst().follow("invite").lines().toList().getLast();
        Host host = site.boot(name);
        enlist(host);
        host.run(command);
        awaitPods(host);
    }

    private void enlist(Host host) {
        host.define(
                "kubelet",
                Programs.java(
                        Kubelet.class,
                        site.images().directory().toString(),
                        host.name(),
                        host.address(),
                        site.programs().version()));
        hosts.add(host);
    }

    /** Waits until the host's static pods have passed their probes, as their manifests are now. */
    void awaitPods(Host host) {
        JsonNode node = live().get("/api/v1/nodes/" + host.name());
        for (String file :
                host.run("ls " + Kubelet.MANIFESTS + "/*.yaml").lines().toList()) {
            JsonNode mirror = new StaticPod(Texts.yaml(host.read(file))).mirror(node);
            String hash = "/metadata/annotations/kubernetes.io~1config.hash";
            Waiting.patiently(
                    Api.name(mirror),
                    () -> api.get(Api.SYSTEM_PODS + "/" + Api.name(mirror))
                            .at(hash)
                            .equals(mirror.at(hash)));
        }
    }

    /** Rolls out a new release of the one deployment, and waits until it has replaced the old one. */
    void roll(int replicas) {
        Api live = live();
        JsonNode applied = live.apply(DEPLOYMENT, """
            apiVersion: apps/v1
            kind: Deployment
            spec:
              replicas: %d
              selector: {matchLabels: {app: web}}
              template:
                metadata: {labels: {app: web}}
                spec: {containers: [{name: web, image: "web:%d"}]}
            """.formatted(replicas, ++release));
        Waiting.patiently("the rollout of release " + release, () -> {
            retryAbandonedPods();
            JsonNode status = live.get(DEPLOYMENT).path("status");
            return status.path("observedGeneration").equals(applied.at("/metadata/generation"))
                    && Stream.of("replicas", "updatedReplicas", "availableReplicas")
                            .allMatch(count -> status.path(count).asInt() == replicas);
        });
    }

    /** Unlike a kubelet, kwok gives up on a pod if the API server's connection to a member times out. */
    private void retryAbandonedPods() {
        long abandoned = workers.read("/var/log/kwok.log")
                .lines()
                .filter(line -> line.contains("failed to apply stage"))
                .filter(line -> line.contains("keepalive ping failed") || line.contains("connection timed out"))
                .count();
        if (abandoned == retriedPods) return;
        System.out.println("restarting kwok, which has given up on a pod");
        workers.run("systemctl restart kwok");
        retriedPods = abandoned;
    }

    /** Kills a host, which is then no longer expected to serve. */
    void drop(Host host) {
        host.kill();
        hosts.remove(host);
    }

    void kill() {
        workers.kill();
        hosts().forEach(this::drop);
    }

    List<Host> hosts() {
        return List.copyOf(hosts);
    }

    /** A client of all three addresses, whether a host is there or not. */
    Api api() {
        return api.again();
    }

    /** A client of the present hosts. */
    Api live() {
        return api.on(hosts);
    }
}
