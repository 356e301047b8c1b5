package io.binnacle.prove.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.base.Check;
import io.binnacle.prove.process.Texts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The Helm release "etcd" of a namespace, and the checks after each step. */
final class Release implements AutoCloseable {
    private static final String MEMBERS = "-l app.kubernetes.io/component=etcd";

    private final Namespace namespace;
    private final JsonClient client = new JsonClient();
    private final Witness witness = new Witness(client);
    private String values;
    private String user = "";
    private int replicas;
    private long excusedRestarts;
    private Instant stepBegan = Instant.now();

    Release(Namespace namespace) {
        this.namespace = namespace;
        values = "persistence.storageClass=" + namespace.name();
    }

    Namespace namespace() {
        return namespace;
    }

    JsonClient client() {
        return client;
    }

    Witness witness() {
        return witness;
    }

    /** Adds values, in the form of {@code --set}, to all later runs of Helm. */
    void set(String more) {
        values += "," + more;
    }

    void unset(String name) {
        values = values.replaceAll("," + Pattern.quote(name) + "=[^,]*", "");
    }

    /** Later installs and upgrades have only this user's rights. */
    void actAs(String name) {
        user = name;
    }

    /** For a step whose containers were meant to fail. */
    void excuseRestarts() {
        excusedRestarts = namespace.restarts();
    }

    /** The first step of most scenarios. */
    void start(int count) {
        namespace.addVolumes(10);
        helm(count);
        check("Helm with " + count);
    }

    void helm(int count) {
        helm("packages/helm/binnacle", count);
    }

    void helm(String chart, int count) {
        replicas = count;
        set("replicaCount=" + count);
        Shell.run("helm upgrade -i --history-max=0 --force-conflicts --kube-as-user=%s -n %s etcd %s --set %s"
                .formatted(user, namespace.name(), chart, values));
        witness.writeTo(namespace.kubectl("get service etcd -o jsonpath={.spec.clusterIP}"));
    }

    /** Takes Helm's revision, and the replicas that it had. */
    void rollBack(int revision, int count) {
        replicas = count;
        Shell.run("helm rollback --history-max=0 -n " + namespace.name() + " etcd " + revision);
    }

    void scale(int count) {
        replicas = count;
        namespace.kubectl("scale statefulset etcd --replicas=" + count);
    }

    void stop() {
        helm(0);
        awaitNoPods();
    }

    void uninstall() {
        Shell.run("helm uninstall etcd -n " + namespace.name());
        awaitNoPods();
    }

    private void awaitNoPods() {
        Shell.until(
                "the end of all pods",
                () -> namespace.kubectl("get pods -o name").isEmpty());
    }

    void deletePods() {
        namespace.kubectl("delete pods " + MEMBERS);
    }

    /** Takes a pod's name, or several in the shell's braces. */
    void deleteVolume(String pod) {
        namespace.kubectl("delete pvc/data-" + pod + " pod/" + pod);
    }

    List<Pod> pods() {
        return Texts.json(namespace.kubectl("get pods -o json " + MEMBERS))
                .required("items")
                .valueStream()
                .map(Pod::new)
                .toList();
    }

    JsonNode ask(String pod, String path, String body) {
        return client.await(namespace.pod(pod).address(), path, body);
    }

    /** Returns the revision. */
    long put(String key) {
        return call("kv/put", key).requiredAt("/header/revision").asLong();
    }

    boolean has(String key) {
        return call("kv/range", key).has("kvs");
    }

    private JsonNode call(String path, String key) {
        return ask("etcd-0", path, "{'key': '" + JsonClient.base64(key) + "'}");
    }

    /** The members' ids by name. A learner, or a second member of one name, is listed under its id. */
    Map<String, String> members() {
        Map<String, String> ids = new TreeMap<>();
        for (JsonNode member :
                ask("etcd-0", "cluster/member/list", "{'linearizable': true}").path("members")) {
            String id = member.required("ID").asText();
            if (member.has("isLearner") || ids.putIfAbsent(member.path("name").asText(), id) != null) ids.put(id, id);
        }
        return ids;
    }

    void makeLeader(String pod) {
        String target = "{'targetID': '" + members().get(pod) + "'}";
        Shell.until(pod + " as the leader", () -> {
            for (Pod each : pods()) client.call(each.address(), "maintenance/transfer-leadership", target);
            JsonNode status = ask(pod, "maintenance/status", "{}");
            return status.path("leader").equals(status.requiredAt("/header/member_id"));
        });
    }

    /** Waits until that many pods run, and then watches that none answers a linearizable read. */
    void checkNobodyServes(int running, Duration time) {
        Shell.until(running + " running pods, none ready", () -> {
            List<Pod> pods = pods();
            return pods.stream().filter(Pod::started).count() == running
                    && pods.stream().noneMatch(Pod::ready);
        });
        Instant end = Instant.now().plus(time);
        Shell.until("the end of the watch", () -> {
            for (Pod pod : pods()) {
                boolean reads = pod.started()
                        && client.call(pod.address(), "kv/range", "{'key': 'AA=='}")
                                .has("header");
                Check.that(!reads && !pod.ready(), pod.name() + " serves");
            }
            return Instant.now().isAfter(end);
        });
    }

    /** Waits until the StatefulSet is at rest and its pods are the voters. Then checks the data and the restarts. */
    void check(String step) {
        if (!namespace
                .kubectl("get statefulset etcd -o jsonpath={.spec.updateStrategy.type}")
                .equals("OnDelete")) {
            namespace.kubectl("rollout status statefulset etcd --timeout=280s");
        }
        Shell.until("ready pods that are the voters, after: " + step, () -> {
            List<Pod> pods = pods();
            return pods.size() == replicas
                    && pods.stream().allMatch(Pod::ready)
                    && List.copyOf(members().keySet())
                            .equals(pods.stream().map(Pod::name).toList());
        });
        checkData(step, pods());
    }

    /** The command must find its endpoint and certificates by itself. */
    void checkStatus(boolean asRoot) {
        namespace.kubectl("exec etcd-0 -- binnacle status --dial-timeout=1m --command-timeout=1m"
                + (asRoot ? " --user root:" + JsonClient.PASSWORD : ""));
    }

    void checkData(String step, List<Pod> pods) {
        String writes = witness.check(pods);
        Check.that(namespace.restarts() == excusedRestarts, "a container has restarted, by the end of: " + step);
        System.out.println("  " + step + ": " + stepBegan.until(Instant.now()).toSeconds() + " s, " + writes);
        stepBegan = Instant.now();
    }

    @Override
    public void close() {
        witness.close();
    }
}
