package io.binnacle.prove.node;

import io.binnacle.base.Check;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Scenarios in which data is lost, restored or piled up. */
final class DataScenarios {
    private final Release release;
    private final Namespace namespace;

    DataScenarios(Release release) {
        this.release = release;
        namespace = release.namespace();
    }

    void loseVolumes() {
        release.start(3);
        for (String pod : List.of("etcd-1", "etcd-2", "etcd-0")) {
            release.makeLeader("etcd-2");
            release.deleteVolume(pod);
            release.check("the volume of " + pod + " lost while etcd-2 leads");
        }

        release.stop();
        namespace.kubectl("delete pvc data-etcd-0");
        String volumes = namespace.kubectl("get pvc data-etcd-{1,2} -o 'jsonpath={..volumeName}'");
        Shell.run("cd " + namespace.folder() + "; mkdir away; mv " + volumes + " away");
        release.helm(3);
        release.checkNobodyServes(1, Duration.ofSeconds(20));
        Shell.run("cd " + namespace.folder() + "; mv away/* .");
        release.check("the volume of etcd-0 lost while the others cannot start");
    }

    void loseQuorum() {
        enableBackups();
        release.start(3);
        backUp("before");
        release.makeLeader("etcd-2"); // only the leader is sure to have every acknowledged write
        release.deleteVolume("etcd-{0,1}");
        release.checkNobodyServes(3, Duration.ofSeconds(40));
        release.stop();
        release.witness().expectNewCluster(Long.MAX_VALUE);
        release.set("restore.id=monday,restore.fromMember=2");
        release.helm(3);
        release.check("two volumes lost, and restored from the third");
        namespace.awaitLog("deployment/etcd-backup", "saved binnacle/branches/2/Full-");
        namespace.kubectl("exec deployment/etcd-backup -- etcdbrctl accept --timeline 2 --store /backups");
        checkRestoreIsOver("etcd-2");
    }

    void restore() {
        enableBackups();
        release.start(3);
        long before = backUp("before");
        Instant moment = Instant.now();
        backUp("accident");
        release.stop();
        release.witness().expectNewCluster(before);
        release.set("restore.id=monday,restore.toTime=" + moment);
        release.helm(3);
        release.check("a moment restored");
        Check.that(release.has("before") && !release.has("accident"), "wrong moment");
        Check.that(release.put("later") > 1_000_000_000, "revisions are reused");
        checkRestoreIsOver("etcd-0");
    }

    private void checkRestoreIsOver(String source) {
        backUp("after");
        release.deletePods();
        release.check("all pods deleted, with the value still set");
        release.deleteVolume(source);
        release.check("the volume of " + source + " lost, with the value still set");
        backUp("last");
        release.unset("restore.fromMember");
        release.unset("restore.toTime");
        release.helm(3);
        release.check("only the id kept");
    }

    void enableBackups() {
        namespace.addClaim("backups", namespace.folder().resolve("backups"));
        release.set("backup.existingClaim=backups,backup.extraArgs={--delta-snapshot-period=2s}");
    }

    /** Puts the key, and returns its revision once it is in the backup. */
    long backUp(String key) {
        long revision = release.put(key);
        namespace.awaitBackup("deployment/etcd-backup", key);
        return revision;
    }

    /** Overwrites 128 values of 1 KiB until 2.25 GiB are written. The default quota is 2 GiB. */
    void fillQuota() {
        release.start(3);
        var puts = Kv.txn();
        for (int key = 0; key < 128; key++) puts.addSuccess(Kv.op(Kv.putZeros("history" + key, 1024)));
        try (EtcdClient client = new EtcdClient(namespace.pod("etcd-0").address() + ":2379", "")) {
            for (int round = 1; round <= 18 * 1024; round++) {
                EtcdClient.await("round " + round, () -> client.txn(puts.build()));
                if (round % 3072 == 0)
                    System.out.println("  " + round / 8 + " MiB written: "
                            + namespace.pod("etcd-0").memory());
            }
        }
        release.check("more history than the quota holds");
    }
}
