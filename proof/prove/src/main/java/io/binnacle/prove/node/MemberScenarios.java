package io.binnacle.prove.node;

import io.binnacle.base.Check;
import java.time.Duration;
import java.util.Map;
import java.util.function.IntConsumer;

/** Scenarios in which pods come and go. */
final class MemberScenarios {
    private final Release release;
    private final Namespace namespace;

    MemberScenarios(Release release) {
        this.release = release;
        namespace = release.namespace();
    }

    void install() {
        namespace.addVolumes(2);
        release.helm(3);
        release.checkNobodyServes(2, Duration.ofSeconds(40));
        namespace.addVolumes(1);
        release.check("3, of which one was pending");

        purge();
        release.start(1);
        purge();
        Namespace.SYSTEM.kubectl("scale deployment coredns --replicas=0");
        try {
            Namespace.SYSTEM.kubectl("delete pods -l k8s-app=kube-dns");
            release.helm(5);
            release.checkNobodyServes(5, Duration.ofMinutes(1));
        } finally {
            Namespace.SYSTEM.kubectl("scale deployment coredns --replicas=1");
        }
        release.check("5, after a minute without DNS");
    }

    private void purge() {
        release.uninstall();
        namespace.kubectl("delete pvc --all");
        release.witness().expectNewCluster(0);
    }

    void scale() {
        release.start(1);
        scaleBy("Helm", release::helm, 3, 5, 3, 1, 3);
        scaleBy("kubectl", release::scale, 5, 3, 1, 3);
    }

    /** The last pod leads before each step, so the leader is among those that go. */
    void scaleBy(String tool, IntConsumer scale, int... counts) {
        String first = namespace.pod("etcd-0").container();
        for (int count : counts) {
            release.makeLeader(release.pods().getLast().name());
            scale.accept(count);
            release.check("to " + count + " by " + tool);
        }
        Check.that(namespace.pod("etcd-0").container().equals(first), "scaling has replaced etcd-0");
    }

    void stop() {
        release.start(3);
        keepingIds("to 0 and back", () -> {
            release.stop();
            release.helm(3);
        });
        keepingIds("installed again on the old volumes", () -> {
            release.uninstall();
            release.helm(3);
        });
        purge();
        release.helm(3);
        release.check("installed again on new volumes");
    }

    /** A frozen leaver gets its SIGTERM only when it thaws, which fixes the order of events. */
    void shrink() {
        release.start(5);
        namespace.pod("etcd-3").frozen(() -> {
            release.scale(3);
            Shell.until("the leave of etcd-4", () -> !release.members().containsKey("etcd-4"));
            release.scale(5);
        });
        release.check("5 to 3, reversed halfway");

        Pod leaver = namespace.pod("etcd-4");
        leaver.signal("STOP");
        release.scale(4);
        awaitTermination(leaver);
        Namespace.SYSTEM.pod("kube-apiserver-node").frozen(() -> {
            leaver.signal("CONT");
            leaver.awaitExit();
        });
        release.check("5 to 4, while the API server does not answer");

        shrinkAndKill(2, "etcd-3");
        release.check("4 to 2, with one leaver killed");
        shrinkAndKill(1, "etcd-1");
        release.checkNobodyServes(1, Duration.ofSeconds(10));
        release.scale(3);
        release.check("up again, after a killed leaver cost the quorum");
    }

    private void shrinkAndKill(int count, String pod) {
        Pod leaver = namespace.pod(pod);
        leaver.signal("STOP");
        release.scale(count);
        awaitTermination(leaver);
        leaver.signal("KILL");
    }

    private static void awaitTermination(Pod pod) {
        Shell.untilSuccess("grep -q '" + pod.container() + ".* with signal terminated' /var/log/containerd");
    }

    void restart() {
        release.start(3);
        release.set("podAnnotations.round=second");
        keepingIds("rolling update", () -> release.helm(3));
        keepingIds(
                "eviction",
                () -> namespace.pod("etcd-1").frozen(() -> {
                    Shell.run(eviction("etcd-1"));
                    Check.that(
                            Shell.attempt(eviction("etcd-2")).stderr().contains("disruption budget"),
                            "two were evicted");
                }));
        keepingIds("all pods deleted at once", release::deletePods);
    }

    private String eviction(String pod) {
        return """
            kubectl create --raw /api/v1/namespaces/%s/pods/%s/eviction -f - \
            <<<'{"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "%2$s"}}'
            """.formatted(namespace.name(), pod);
    }

    void takeOver() {
        namespace.addVolumes(4);
        release.helm("proof/node/predecessor", 3);
        release.check("etcd 3.6 in Bitnami's layout");
        keepingIds("upgraded to this chart", () -> release.helm(3));
        release.deleteVolume("etcd-0");
        release.check("a volume lost afterwards");
    }

    /** The installer has the role "edit", and an administrator runs the commands of the notes. */
    void edit() {
        namespace.kubectl("create rolebinding editor --clusterrole=edit --user=editor");
        namespace.addVolumes(2);
        release.actAs("editor");
        release.set("rbac.create=false,serviceAccount.name=store,networkPolicy.enabled=true,persistence.size=1Gi");
        release.helm(2);
        namespace.awaitLog("etcd-0", "cannot read the StatefulSet");
        Shell.run("helm get notes etcd -n " + namespace.name() + " | grep '^  kubectl' | bash -e");
        release.check("installed with the role edit");
        Check.that(Shell.attempt(eviction("etcd-1")).stderr().contains("disruption budget"), "one of two was evicted");

        release.set("persistence.size=2Gi");
        keepingIds("a larger size for new volumes", () -> {
            namespace.kubectl("delete statefulset etcd --cascade=orphan");
            release.helm(2);
        });
    }

    private void keepingIds(String step, Runnable action) {
        Map<String, String> before = release.members();
        action.run();
        release.check(step);
        Check.that(release.members().equals(before), "the members' ids have changed in: " + step);
    }
}
