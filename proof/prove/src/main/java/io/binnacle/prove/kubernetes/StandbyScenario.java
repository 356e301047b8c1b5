package io.binnacle.prove.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.base.Check;
import io.binnacle.prove.process.Texts;
import io.binnacle.prove.process.Waiting;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** A standby beside stacked members of etcd. It hinders no step of kubeadm, keeps the audit log, and takes over. */
final class StandbyScenario {
    private static final int POD_COUNT = 1_000;
    private static final String PODS = "/api/v1/namespaces/kube-public/pods";
    private static final String TWO_PLACES = "--max-learners=2";
    private static final String LOGIN = """
        pki=/etc/kubernetes/pki/etcd
        export ETCDCTL_CACERT=$pki/ca.crt ETCDCTL_COMMAND_TIMEOUT=20s ETCDCTL_DIAL_TIMEOUT=20s
        export ETCDCTL_CERT=$pki/healthcheck-client.crt ETCDCTL_KEY=$pki/healthcheck-client.key
        """;
    private static final String START = """
        cat >/etc/etcd/etcd.env <<END
        $PRINTED
        ETCD_LISTEN_PEER_URLS=https://$ADDRESS:2380
        ETCD_LISTEN_CLIENT_URLS=https://0.0.0.0:2379
        ETCD_ADVERTISE_CLIENT_URLS=https://$ADDRESS:2379
        BINNACLE_AUDIT_LOG=/var/log/etcd/audit.log
        BINNACLE_AUDIT_SKIP=kube-apiserver-etcd-client
        END
        for side in ETCD:server ETCD_PEER:peer; do
          printf "${side%:*}_%s\\n" CERT_FILE=$pki/${side#*:}.crt KEY_FILE=$pki/${side#*:}.key \\
            TRUSTED_CA_FILE=$pki/ca.crt CLIENT_CERT_AUTH=true
        done >>/etc/etcd/etcd.env
        rm -rf /var/lib/etcd/* /var/log/etcd/*
        systemctl start etcd
        """;

    private final Site site;
    private final ControlPlane plane;
    private final Host first;
    private final Host far;

    StandbyScenario(Site site) throws IOException {
        this.site = site;
        plane = ControlPlane.init(site, Store.ETCD.stacked(site));
        first = plane.hosts().getFirst();
        first.follow("install");
        run(first, "mkdir pki; cp $pki/ca.* $pki/healthcheck-client.* pki");
        far = site.boot(Site.MEMBER_HOSTS.getFirst());
        far.follow("install");
        run(far, """
            install -D -t $pki pki/*
            for name in server peer; do kubeadm init phase certs etcd-$name --config kubeadm.yaml; done
            mkdir -p /var/log/etcd
            chown -R etcd /etc/kubernetes /var/log/etcd
            """);
    }

    void run() throws IOException {
        try (Witness witness = new Witness(site, plane, new Members(site, first), Site.CONTROL_HOSTS)) {
            upgradeBesideDeadStandby();
            witness.check("an upgrade beside a dead standby", plane.hosts());
            joinOnceThereIsPlace();
            witness.check("two joins beside a standby", plane.hosts());
            resetAndJoinAgain();
            witness.check("a reset, and a join beside a dead standby", plane.hosts());
            addStandby(TWO_PLACES);
            auditPods();
            for (int round = 1; round <= 2; round++) witness.check("compaction " + round, plane.hosts());
            for (Host asked : List.of(far, first)) awaitStatus(asked, "have agreed");
            run(first, "binnacle status"); // it fails unless the cluster is healthy
        }
        takeOver();
    }

    private void upgradeBesideDeadStandby() {
        addStandby("");
        killStandby();
        plane.configure(Store.ETCD.stacked(site) + "etcd: {local: {extraArgs: [{name: max-learners, value: '2'}]}}\n");
        first.follow("upload");
        Check.that(first.follow("upgrade").contains("\"etcd\" upgraded"), "kubeadm has left etcd as it was");
        run(first, "binnacle member remove-standby far");
    }

    /** A further learner takes the second place, so kubeadm is refused until that one is removed. */
    private void joinOnceThereIsPlace() throws IOException {
        addStandby(TWO_PLACES);
        String added = run(first, "etcdctl member add spare --learner --peer-urls=https://$ADDRESS:2390");
        var removal = CompletableFuture.runAsync(() -> {
            Waiting.patiently(
                    "a refused join", () -> first.read("/var/log/etcd.log").contains("too many learner members"));
            run(first, "binnacle member remove-standby " + added.split(" +", -1)[1]);
        });
        plane.join(Site.CONTROL_HOSTS.get(1));
        removal.join();
        plane.join(Site.CONTROL_HOSTS.get(2));
        requireVotersAndStandby();
    }

    private void resetAndJoinAgain() throws IOException {
        Host last = plane.hosts().getLast();
        last.follow("reset");
        plane.drop(last);
        requireVotersAndStandby();
        first.run("kubectl delete node " + last.name());
        killStandby();
        plane.join(last.name());
        run(first, "binnacle member remove-standby far");
    }

    /** The API servers' writes leave no record of a key, and one {@code etcdctl del} leaves one. */
    private void auditPods() {
        int before = changes().size();
        String pod = "{apiVersion: v1, kind: Pod, spec: {schedulerName: none, containers: [{name: c, image: i}]}}";
        Api api = plane.live();
        IntStream.range(0, POD_COUNT).parallel().forEach(number -> api.apply(PODS + "/p" + number, pod));
        String key = "/registry/pods/kube-public/p7";
        run(first, "etcdctl del --endpoints=" + plane.hosts().getLast().address() + ":2379 " + key);
        List<String> all = Waiting.patiently("a record", this::changes, found -> found.size() > before);
        List<String> added = all.subList(before, all.size());
        Check.that(added.equals(List.of("delete " + key + " kube-etcd-healthcheck-client")), "the log has " + added);
        System.out.print(far.run("binnacle audit " + key + " /var/log/etcd"));
    }

    /** Of the control plane, only the first host's API server and controllers survive. */
    private void takeOver() {
        plane.hosts().stream().skip(1).forEach(plane::drop);
        first.run("rm " + Kubelet.MANIFESTS + "/etcd.yaml");
        Waiting.patiently(
                "the end of etcd", () -> first.run("pgrep -x etcd || true").isEmpty());
        awaitStatus(far, "was last current");
        String recover =
                run(far, "binnacle doctor >advice || code=$?; [ ${code:-0} = 3 ]; grep '^    binnacle recover' advice");
        killStandby();
        String recovered = far.run("runuser -u etcd -- " + recover + "systemctl start etcd");
        Check.that(recovered.contains("Recovered"), recovered);
        System.out.print(recovered);
        awaitStatus(far, "1 of 1");
        first.run("sed -i 's|--etcd-servers=.*|--etcd-servers=https://%s:2379|' %s/kube-apiserver.yaml"
                .formatted(far.address(), Kubelet.MANIFESTS));
        int kept = plane.live().get(PODS).path("items").size();
        Check.that(kept == POD_COUNT - 1, kept + " pods are left");
        plane.roll(5);
    }

    /** Members refuse an addition until they have been connected for a while. */
    private void addStandby(String flags) {
        String add = "binnacle member add-standby far --peer-urls=https://" + far.address() + ":2380 " + flags;
        String printed = Waiting.patiently(
                "a healthy cluster", () -> run(first, add + " 2>&1 || true"), text -> !text.contains("unhealthy"));
        Check.that(printed.contains("BINNACLE_ROLE"), printed);
        far.run(LOGIN + START, "PRINTED=" + printed);
        awaitStatus(far, "is at most");
    }

    private void killStandby() {
        far.run("systemctl kill --signal=KILL etcd; systemctl stop etcd");
    }

    private void requireVotersAndStandby() {
        String listed = run(first, "etcdctl member list");
        long voters = listed.lines().filter(line -> line.endsWith("false")).count();
        Check.that(
                voters == plane.hosts().size()
                        && listed.lines().count() == voters + 1
                        && listed.contains("/far@standby"),
                listed);
    }

    /** The operation, key and user of each change of a key in the audit log. Its last line may be unfinished. */
    private List<String> changes() {
        String log = far.read("/var/log/etcd/audit.log");
        return log.substring(0, log.lastIndexOf('\n') + 1)
                .lines()
                .map(Texts::json)
                .filter(record -> record.has("revision"))
                .map(StandbyScenario::summary)
                .toList();
    }

    private static String summary(JsonNode record) {
        return record.path("op").asText() + " " + record.path("key").asText() + " "
                + record.path("user").asText();
    }

    private static void awaitStatus(Host host, String text) {
        Waiting.patiently(text, () -> run(host, "binnacle status || true"), status -> status.contains(text));
    }

    /** Runs commands with the certificate of kubeadm's health checks, against the host's own member. */
    private static String run(Host host, String commands) {
        return host.run(LOGIN + commands);
    }
}
