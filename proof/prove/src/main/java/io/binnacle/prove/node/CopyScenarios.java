package io.binnacle.prove.node;

import io.binnacle.base.Check;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;

/** Scenarios in which a cluster is made from a copy of another's data. */
final class CopyScenarios {
    private final Release release;
    private final Namespace namespace;
    private final DataScenarios data;

    CopyScenarios(Release release) {
        this.release = release;
        namespace = release.namespace();
        data = new DataScenarios(release);
    }

    void drill() {
        data.enableBackups();
        release.start(3);
        long before = data.backUp("before");
        try (Namespace other = Namespace.create(namespace.name() + "-drill");
                Release drill = new Release(other)) {
            other.addClaim("backups", namespace.folder().resolve("backups"));
            drill.witness().inherit(release.witness(), before);
            drill.set("restore.id=drill,restore.latest=true,restore.existingClaim=backups");
            drill.start(1);
            drill.put("drill");
            Check.that(other.kubectl("get deployments -o name").isEmpty(), "the drill is backed up");

            drill.set("backup.existingClaim=backups");
            drill.helm(1);
            other.awaitLog("deployment/etcd-backup", "saved binnacle/branches/2/Full-");
            drill.check("the drill backed up into the same store");
        }
        release.check("the original, after the drill");
        long later = data.backUp("later");
        restore("restore.id=monday,restore.latest=true", later);
        Check.that(release.has("later") && !release.has("drill"), "the drill's data has come back");
        useIdAgain();
    }

    private void useIdAgain() {
        long revision = data.backUp("accident") - 1;
        release.stop();
        release.unset("restore.latest");
        release.set("restore.toRevision=" + revision);
        release.helm(3);
        for (int pod = 0; pod < 3; pod++) namespace.awaitLog("-c restore etcd-" + pod, "give it a new id");
        release.stop();
        release.excuseRestarts();
        restore("restore.id=tuesday", revision);
        Check.that(!release.has("accident"), "nothing was undone");
    }

    private void restore(String values, long revision) {
        release.stop();
        release.witness().expectNewCluster(revision);
        release.set(values);
        release.helm(3);
        release.check("restored with " + values);
    }

    void copyVolumes() {
        release.start(3);
        long before = release.put("before");
        try (Namespace other = Namespace.create(namespace.name() + "-copy");
                Release copy = new Release(other)) {
            for (Pod pod : release.pods()) {
                String claim = "data-" + pod.name();
                Path from =
                        namespace.folder().resolve(namespace.kubectl("get -o jsonpath={..volumeName} pvc " + claim));
                Path to = other.folder().resolve(claim);
                other.addClaim(claim, to);
                pod.frozen(() -> Shell.run("cp -aT " + from + " " + to));
            }
            copy.witness().inherit(release.witness(), before);
            copy.helm(3);
            for (int pod = 0; pod < 3; pod++) other.awaitLog("etcd-" + pod, "restore.fromMember");
            namespace.pod("etcd-1").frozen(() -> copy.checkNobodyServes(3, Duration.ofSeconds(25)));
            release.check("the original, after a pod was away beside its copy");

            copy.stop();
            copy.set("restore.id=copy,restore.fromMember=0");
            copy.helm(3);
            copy.check("the copy as a cluster of its own");
            copy.put("copy");
            Check.that(!release.has("copy"), "a write to the copy has reached the original");
            Check.that(
                    Collections.disjoint(
                            copy.members().values(), release.members().values()),
                    "they share an id");
        }
        release.check("the original, after the copy");
    }

    void restoreSnapshot() {
        data.enableBackups();
        release.start(1);
        release.set("forbidFounding=true");
        release.helm(1);
        release.check("founding forbidden");
        long before = data.backUp("before");
        Path folder = namespace.folder().resolve("snapshots");
        namespace.addClaim("snapshots", folder);
        Shell.run(Shell.ETCD
                + "/etcdctl --endpoints %s:2379 snapshot save %s/saved.db"
                        .formatted(namespace.pod("etcd-0").address(), folder));
        release.deleteVolume("etcd-0");
        release.checkNobodyServes(1, Duration.ofSeconds(10));
        restore("restore.id=monday,restore.fromSnapshot=saved.db,restore.existingClaim=snapshots", before);

        namespace.awaitLog("deployment/etcd-backup", "accept --timeline 2");
        namespace.kubectl("exec deployment/etcd-backup -- etcdbrctl accept --timeline 2 --store /backups");
        data.backUp("after");
    }
}
