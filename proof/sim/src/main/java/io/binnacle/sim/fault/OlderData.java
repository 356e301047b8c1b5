package io.binnacle.sim.fault;

import io.binnacle.api.etcdserverpb.DowngradeRequest;
import io.binnacle.api.etcdserverpb.DowngradeRequest.DowngradeAction;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.state.commands.SemVer;
import java.util.SplittableRandom;
import java.util.function.Predicate;

/**
 * Starts members on data from the previous release. An operator downgrades the cluster's data directories to that
 * release's format, stops all members, and lets the cluster version rise again once they have restarted on those
 * directories.
 */
final class OlderData {

    private static final long SECOND = 1_000_000_000L;
    private static final SemVer OLDER = SemVer.SERVER.oneMinorBelow().minorOnly();

    private final Cluster cluster;
    private final SplittableRandom random;
    private final Faults faults;
    private boolean done;

    /** Starts nothing yet. Once the faults are over, it makes the cluster return to its own version. */
    OlderData(Cluster cluster, Faults faults) {
        this.cluster = cluster;
        this.random = cluster.world.stream("older-data");
        this.faults = faults;
    }

    /** The downgrade can start as soon as the cluster has a version. */
    void begin() {
        if (faults.isOver()) {
            done = true;
            return;
        }
        ask(DowngradeAction.ENABLE, () -> later(this::untilAllAreOlder));
    }

    /** Whether all members are back at their own version. */
    boolean done() {
        return done;
    }

    private void later(Runnable step) {
        cluster.world.after(SECOND / 5, step);
    }

    /**
     * The response is inconclusive: a rejection may mean that the change is already in effect, and a success that the
     * member was out of date.
     */
    private void ask(DowngradeAction action, Runnable then) {
        DowngradeRequest request = DowngradeRequest.newBuilder()
                .setAction(action)
                .setVersion(OLDER.toString())
                .build();
        cluster.ask(cluster.anybody(random), Rpc.downgrade(), request, _ -> then.run(), _ -> then.run());
    }

    private boolean all(Predicate<LocalMember> holds) {
        return cluster.hosts().stream().allMatch(host -> host.isReady() && holds.test(host.member()));
    }

    private void untilAllAreOlder() {
        if (faults.isOver()) {
            cancel();
        } else if (all(member -> member.database().storageVersion().isSameMinor(OLDER))) {
            faults.stopForOlderData();
            cluster.world.after(random.nextLong(10 * SECOND), this::cancel);
        } else if (all(member -> !member.membership().downgrade().enabled())) {
            begin();
        } else {
            later(this::untilAllAreOlder);
        }
    }

    private void cancel() {
        ask(DowngradeAction.CANCEL, () -> later(this::untilAllAreBack));
    }

    private void untilAllAreBack() {
        if (!all(member -> !member.membership().downgrade().enabled())) {
            cancel();
        } else if (all(member -> member.database().storageVersion().isSameMinor(SemVer.SERVER))) {
            done = true;
        } else {
            later(this::untilAllAreBack);
        }
    }
}
