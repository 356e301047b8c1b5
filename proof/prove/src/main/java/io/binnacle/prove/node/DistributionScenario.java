package io.binnacle.prove.node;

import io.binnacle.base.Check;
import io.binnacle.prove.process.CertificateFolder;
import io.binnacle.prove.process.Loop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Does to the image what Talos or RKE2 does, with etcd's own tools in place of their calls. Each host is a pod at an
 * address of the node's loopback.
 */
final class DistributionScenario {
    private final Namespace namespace;
    private final Distribution distribution;
    private final Path certificates;
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    /** The initial settings by host. RKE2 repeats them at each start, and Talos only on an empty directory. */
    private final Map<Integer, String> initial = new HashMap<>();

    DistributionScenario(Namespace namespace, Distribution distribution) {
        this.namespace = namespace;
        this.distribution = distribution;
        certificates = namespace.folder().resolve("certificates");
    }

    void run() throws IOException, GeneralSecurityException {
        namespace.kubectl("label namespace " + namespace.name() + " pod-security.kubernetes.io/enforce-");
        CertificateFolder folder = new CertificateFolder(certificates);
        folder.addAuthority("ca", "etcd");
        List<String> addresses = List.of("127.0.0.1", address(1), address(2), address(3));
        for (String use : List.of("server", "peer")) folder.add(use, use, addresses, CertificateFolder.BOTH, "ca");

        initial.put(1, founding());
        start(1);
        Shell.untilSuccess(etcdctl(1, "get health"));
        wipe(1);
        start(1, "localhost/node/predecessor:1", "server");
        try (Loop _ = new Loop("writer", Duration.ofMillis(500), this::write)) {
            join(2);
            String third = join(3);
            check("two hosts joined etcd 3.6", 3);
            for (int host = 1; host <= 3; host++) {
                stop(host);
                start(host);
                check("host " + host + " restarted with this image", 3);
            }
            Shell.untilSuccess(etcdctl(1, "member remove " + third));
            wipe(3);
            join(3);
            check("a host reset", 3);
        }
        restore();
    }

    private String founding() {
        String cluster = "initial-cluster-state: new\ninitial-cluster: host1=" + peerUrl(1) + "\n";
        return distribution == Distribution.TALOS
                ? cluster
                : cluster + "initial-advertise-peer-urls: " + peerUrl(1) + "\n";
    }

    /** Returns the new member's id. */
    private String join(int host) throws IOException {
        Shell.untilSuccess(etcdctl(1, "member add host" + host + " --learner --peer-urls " + peerUrl(host)));
        String id = Shell.run(etcdctl(1, "member list") + " | grep " + peerUrl(host) + " | cut -d, -f1");
        initial.put(
                host,
                IntStream.rangeClosed(1, host)
                        .mapToObj(each -> "host" + each + "=" + peerUrl(each))
                        .collect(Collectors.joining(",", "initial-cluster-state: existing\ninitial-cluster: ", "\n")));
        start(host);
        Shell.untilSuccess(etcdctl(1, "member promote " + id));
        return id;
    }

    /** Both restore with etcd's library. RKE2 also reads the database with it, whenever it starts. */
    private void restore() throws IOException {
        Path snapshot = namespace.folder().resolve("snapshot");
        Shell.run(etcdctl(1, "defrag") + "; " + etcdctl(1, "snapshot save " + snapshot));
        Shell.run("cp %s/member/snap/db %1$s.db; %s/etcdutl hashkv %1$s.db".formatted(data(1), Shell.ETCD));
        for (int host = 1; host <= 3; host++) wipe(host);
        Shell.run("""
            %s/etcdutl snapshot restore %s --data-dir %s --name host1 \
              --initial-cluster host1=%s --initial-advertise-peer-urls %4$s
            """.formatted(Shell.ETCD, snapshot, data(1), peerUrl(1)));
        if (distribution == Distribution.RKE2) {
            initial.put(1, founding() + "force-new-cluster: true\n");
            start(1);
            check("--cluster-reset", 1);
            stop(1);
            initial.put(1, founding());
        }
        start(1);
        join(2);
        check("a snapshot restored, and a host joined", 2);
    }

    private void start(int host) throws IOException {
        start(host, Shell.run("ctr image ls -q | grep /etcd:"), distribution.program);
    }

    private void start(int host, String image, String program) throws IOException {
        String settings = distribution.settings("host" + host, address(host));
        if (distribution == Distribution.RKE2 || Files.notExists(data(host))) settings += initial.get(host);
        Files.createDirectories(data(host));
        String arguments = switch (distribution) {
            case TALOS -> settings.replaceAll("(.*): (.*)\n", "'--$1=$2', ");
            case RKE2 -> {
                Files.writeString(data(host).resolve("config"), settings);
                Files.writeString(data(host).resolve("name"), "host" + host);
                yield "--config-file=" + distribution.dataDir + "/config";
            }
        };
        Shell.run("chown -R %d:%1$d %s %s; chmod -R go= %2$s %3$s"
                .formatted(distribution.user, data(host), certificates));
        namespace.add("""
            ---
            {apiVersion: v1, kind: Pod, metadata: {name: host%d}, spec: {
              hostNetwork: true, restartPolicy: Never, automountServiceAccountToken: false,
              containers: [{name: etcd, image: '%s', command: [%s], args: [%s],
                securityContext: {runAsUser: %d, runAsGroup: %5$d, allowPrivilegeEscalation: false,
                  capabilities: {drop: [ALL]}, seccompProfile: {type: RuntimeDefault}},
                volumeMounts: [{name: data, mountPath: %s}, {name: tls, mountPath: %s, readOnly: true}]}],
              volumes: [{name: data, hostPath: {path: %s}}, {name: tls, hostPath: {path: %s}}]}}
            """.formatted(
                        host,
                        image,
                        program,
                        arguments,
                        distribution.user,
                        distribution.dataDir,
                        distribution.certificates,
                        data(host),
                        certificates));
    }

    private void stop(int host) {
        namespace.kubectl("delete pod host" + host);
    }

    private void wipe(int host) {
        stop(host);
        Shell.run("rm -r " + data(host));
    }

    private void write() {
        String key = "w" + UUID.randomUUID();
        if (Shell.attempt(etcdctl(1, "put " + key + " v")).exit() == 0) acknowledged.add(key);
    }

    private void check(String step, int hosts) {
        Set<String> promised = Set.copyOf(acknowledged);
        for (int host = 1; host <= hosts; host++) {
            Shell.untilSuccess(etcdctl(host, "get health"));
            if (distribution == Distribution.RKE2)
                Shell.run("curl -f " + address(host) + ":2381/health?serializable=true");
            List<String> keys = Shell.run(etcdctl(host, "get w --prefix --keys-only"))
                    .lines()
                    .toList();
            Check.that(!promised.isEmpty() && keys.containsAll(promised), "host %d lacks writes after: %s", host, step);
            String members = Shell.run(etcdctl(host, "member list"));
            Check.that(
                    members.lines().count() == hosts && members.contains(peerUrl(host)), "wrong members: " + members);
        }
        System.out.println("  " + step + ": " + promised.size() + " writes kept");
    }

    private String etcdctl(int host, String command) {
        return "%s/etcdctl --endpoints %s:2379 --cacert %s/ca.crt --cert %3$s/server.crt --key %3$s/server.key %s"
                .formatted(Shell.ETCD, address(host), certificates, command);
    }

    private Path data(int host) {
        return namespace.folder().resolve("host" + host);
    }

    private static String peerUrl(int host) {
        return "https://" + address(host) + ":2380";
    }

    private static String address(int host) {
        return "127.0.1." + host;
    }
}
