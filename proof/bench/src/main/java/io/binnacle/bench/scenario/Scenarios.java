package io.binnacle.bench.scenario;

import java.util.List;

/** All scenarios, in the order they run. */
public final class Scenarios {

    private Scenarios() {}

    /** Returns all scenarios. */
    public static List<Scenario> all() {
        return List.of(
                new MillionKeys(),
                new ClusterStart(),
                new Disks(),
                new KubernetesLoad(),
                new KubernetesSize(100, 3),
                new KubernetesSize(1000, 1),
                new KubernetesSize(5000, 1),
                new Everyday(),
                new Restarts(),
                new BackupBeside(),
                new Restores(),
                new LargeCluster(),
                new LargeMember(10),
                new LargeMember(30));
    }
}
