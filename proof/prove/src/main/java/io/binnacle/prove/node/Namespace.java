package io.binnacle.prove.node;

import io.binnacle.prove.process.Texts;
import io.binnacle.prove.process.Waiting;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;

/** A Kubernetes namespace, with a storage class of the same name whose volumes are each used once. Thread-safe. */
record Namespace(String name) implements AutoCloseable {
    static final Namespace SYSTEM = new Namespace("kube-system");

    /** It admits only pods that meet the {@code restricted} standard. */
    static Namespace create(String name) {
        Shell.run("kubectl create namespace " + name);
        Shell.run("kubectl label namespace " + name + " pod-security.kubernetes.io/enforce=restricted");
        return new Namespace(name);
    }

    String command(String arguments) {
        return "kubectl -n " + name + " " + arguments;
    }

    String kubectl(String arguments) {
        return Shell.run(command(arguments));
    }

    void add(String yaml) {
        kubectl("create -f - <<'END'\n" + yaml + "END");
    }

    Pod pod(String pod) {
        return new Pod(Texts.json(kubectl("get pod -o json " + pod)));
    }

    Path folder() {
        return Path.of("/var/lib/volumes", name);
    }

    void addVolumes(int count) {
        StringBuilder volumes = new StringBuilder();
        for (int i = 0; i < count; i++) {
            String id = UUID.randomUUID().toString();
            volumes.append(volume(id, folder().resolve(id), "null"));
        }
        add(volumes.toString());
    }

    /** Adds a claim whose volume is this folder, which may be another namespace's. */
    void addClaim(String claim, Path path) {
        add(volume(name + "-" + claim, path, "{namespace: " + name + ", name: " + claim + "}")
                + """
                ---
                {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: %s},
                 spec: {storageClassName: %s, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
                """.formatted(claim, name));
    }

    private String volume(String id, Path path, String claim) {
        Shell.run("mkdir -p " + path + "/lost+found");
        return """
            ---
            {apiVersion: v1, kind: PersistentVolume, metadata: {name: %s, labels: {class: %s}}, spec: {
              storageClassName: %2$s, local: {path: %s}, capacity: {storage: 8Gi}, accessModes: [ReadWriteOnce],
              claimRef: %s, nodeAffinity: {required: {nodeSelectorTerms: [
                {matchExpressions: [{key: kubernetes.io/hostname, operator: Exists}]}]}}}}
            """.formatted(id, name, path, claim);
    }

    /** Takes the arguments of {@code kubectl logs}, and an extended regular expression. */
    void awaitLog(String source, String pattern) {
        Shell.untilSuccess(command("logs --tail=-1 " + source) + " | grep -Eiq '" + pattern + "'");
    }

    /** Counts the restarts in the members' pods, deleted ones too. A container's first log is 0.log. */
    long restarts() {
        return Shell.run("find /var/log/kept/" + name + "_etcd-[0-9]* -name '[1-9]*.log'")
                .lines()
                .count();
    }

    /** Waits until a change of the key is in the store that this pod of etcdbrctl writes. */
    void awaitBackup(String pod, String key) {
        String log = command("exec " + pod + " -- etcdbrctl log --store /backups --since 1 --prefix " + key);
        Waiting.until(
                "a backup of " + key,
                Duration.ofMinutes(5),
                Duration.ofSeconds(5),
                () -> Shell.attempt(log).stdout().contains(key));
    }

    @Override
    public void close() {
        kubectl("get pods,pvc,events -o wide >/var/log/kept/" + name + "_events");
        kubectl("delete statefulsets,deployments,pods --all");
        kubectl("delete --wait=false namespace " + name);
        kubectl("delete --wait=false pv -l class=" + name);
        Shell.run("rm -rf " + folder());
    }
}
