package io.binnacle.prove.node;

import io.binnacle.base.Check;
import io.binnacle.prove.process.Loop;
import io.binnacle.prove.process.Texts;
import io.binnacle.prove.process.ToolRun;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The node's own store is filled, killed, backed up and restored, while a client creates ConfigMaps. */
final class KubeadmScenario {
    private static final String STORE = "etcd-node";

    private final Namespace namespace;
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private Pod store = Namespace.SYSTEM.pod(STORE);

    KubeadmScenario(Namespace namespace) {
        this.namespace = namespace;
    }

    void run() {
        namespace.kubectl("label namespace " + namespace.name() + " pod-security.kubernetes.io/enforce-");
        namespace.kubectl("create deployment web --image=localhost/node/pause:1");
        try (Loop _ = new Loop("writer", Duration.ofSeconds(1), this::write)) {
            check("kubeadm init", 2);
            namespace.kubectl("""
                create -f <(for i in {1..300}; do
                  echo ---; echo "{apiVersion: v1, kind: Secret, metadata: {name: s$i}, data: {
                    a: $(head -c 500000 /dev/urandom | base64 -w0)}}"
                done)\
                """);
            Check.that(namespace.kubectl("get secrets --no-headers").lines().count() == 300, "Secrets are missing");
            check("150 MB written and listed", 4);

            store.signal("KILL");
            awaitSuccessor();
            check("the store killed", 3);
            restore();
            check("a deleted Deployment restored", 2);
        }
        openConsole();
    }

    /** It must find the store and its certificates in kubeadm's files. */
    private void openConsole() {
        Shell.run("openssl rand -hex 32 >/etc/kubernetes/console-token");
        Shell.run("cp packages/kubernetes/console.yaml /etc/kubernetes/manifests/");
        Shell.untilSuccess("""
            api=http://127.0.0.1:2390
            session=$(jq -R '{token: .}' /etc/kubernetes/console-token |
              curl -f --json @- -H "Origin: $api" $api/api/session)
            curl -f -H "Authorization: Bearer $(jq -r .session <<<"$session")" $api/api/kinds | grep %s
            """.formatted(namespace.name()));
        Shell.run("rm /etc/kubernetes/manifests/console.yaml");
    }

    private void write() {
        ToolRun run = Shell.attempt(namespace.command("create configmap -o name " + UUID.randomUUID()));
        if (run.exit() == 0) acknowledged.add(run.stdout().strip());
    }

    private void restore() {
        Shell.run("cp packages/kubernetes/backup.yaml /etc/kubernetes/manifests/");
        Set<String> before = Set.copyOf(acknowledged);
        String revision = namespace.kubectl("create configmap before -o jsonpath={.metadata.resourceVersion}");
        awaitBackup("before");
        namespace.kubectl("delete deployment web");
        namespace.kubectl("create configmap after");
        awaitBackup("after");

        List<Pod> pods = Stream.of(STORE, "kube-apiserver-node", "backup-node")
                .map(Namespace.SYSTEM::pod)
                .toList();
        Shell.run("cd /etc/kubernetes/manifests; rm backup.yaml; mv etcd.yaml kube-apiserver.yaml ..");
        try {
            pods.forEach(Pod::awaitExit);
            acknowledged.retainAll(before);
            Shell.run("""
                peer=https://$(hostname -i):2380
                ctr run --rm --memory-limit $((512 << 20)) --mount type=bind,src=/var/lib,dst=/node,options=bind \
                  "$(ctr image ls -q | grep /etcdbrctl:)" restore etcdbrctl restore --store /node/etcdbrctl \
                  --data-dir /node/etcd --name node --initial-cluster node=$peer --initial-advertise-peer-urls $peer \
                  --accept --to-revision=\
                """ + revision);
        } finally {
            Shell.run("cd /etc/kubernetes; mv etcd.yaml kube-apiserver.yaml manifests");
        }
        awaitSuccessor();
        Check.that(namespace.kubectl("get configmap after --ignore-not-found").isEmpty(), "nothing was undone");
    }

    private void awaitBackup(String configMap) {
        Namespace.SYSTEM.awaitBackup("backup-node", "/registry/configmaps/" + namespace.name() + "/" + configMap);
    }

    private void awaitSuccessor() {
        Shell.until("the store's next container", () -> {
            Pod now = new Pod(Texts.json(Shell.attempt(Namespace.SYSTEM.command("get pod -o json " + STORE))
                    .stdout()));
            return now.ready() && !now.container().equals(store.container());
        });
        store = Namespace.SYSTEM.pod(STORE);
    }

    private void check(String step, int replicas) {
        namespace.kubectl("scale deployment web --replicas=" + replicas);
        namespace.kubectl("rollout restart deployment web");
        namespace.kubectl("rollout status deployment web --timeout=280s");
        Set<String> promised = Set.copyOf(acknowledged);
        List<String> stored =
                namespace.kubectl("get configmaps -o name").lines().toList();
        Check.that(!promised.isEmpty() && stored.containsAll(promised), "ConfigMaps are lost after: " + step);
        Check.that(
                Namespace.SYSTEM.pod(STORE).container().equals(store.container()), "the store has restarted by itself");
        System.out.println("  " + step + ": " + promised.size() + " writes kept; " + store.memory());
    }
}
