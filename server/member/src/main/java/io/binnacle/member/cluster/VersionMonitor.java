package io.binnacle.member.cluster;

import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.api.membershippb.ClusterVersionSetRequest;
import io.binnacle.api.membershippb.DowngradeInfoSetRequest;
import io.binnacle.base.Bytes;
import io.binnacle.io.Agent;
import io.binnacle.member.apply.Member;
import io.binnacle.member.apply.Membership;
import io.binnacle.member.apply.Outcome;
import io.binnacle.member.apply.Refusal;
import io.binnacle.member.apply.SemVer;
import io.binnacle.member.cluster.LeaderDuty.Round;
import io.binnacle.member.consensus.Leadership;
import io.binnacle.member.consensus.LocalMember;
import io.binnacle.member.consensus.StorageVersion;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The core agent that maintains versions. On the leader, it sets the cluster version from the members' versions or the
 * downgrade target, and ends a completed downgrade. On every member, it keeps the storage version in line with the
 * cluster version.
 */
public final class VersionMonitor implements Agent {

    private static final Logger LOG = LoggerFactory.getLogger(VersionMonitor.class);
    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(4);
    private static final SemVer FIRST_STORED = new SemVer(3, 6, 0);

    private final LocalMember member;
    private final VersionSurvey survey;
    private final LeaderDuty clusterVersion;
    private final LeaderDuty downgrade;

    private long followNanos;
    private long termSeen;
    private @Nullable SemVer versionSeen;
    private volatile boolean proposing;

    /**
     * Creates the monitor for a member.
     *
     * @param downgradeCheckNanos interval between checks for a completed downgrade, 0 to disable
     */
    public VersionMonitor(LocalMember member, OtherMembers others, long downgradeCheckNanos) {
        this.member = member;
        this.survey = new VersionSurvey(member, others);
        this.clusterVersion = new LeaderDuty("cluster-version", member, PERIOD_NANOS, new Deciding());
        this.downgrade = new LeaderDuty("downgrade", member, downgradeCheckNanos, round -> {
            if (member.membership().downgrade().enabled()) survey(round, this::endDowngrade);
        });
        this.followNanos = member.clock().nanoTime();
    }

    @Override
    public String name() {
        return "version-monitor";
    }

    @Override
    public int doWork() {
        Leadership leadership = member.consensus().leadership();
        boolean begun = leadership.local()
                && leadership.term() != termSeen
                && member.published().appliedTerm() == leadership.term();
        if (begun && clusterVersion.hasten()) termSeen = leadership.term();
        int work = clusterVersion.doWork() + downgrade.doWork();

        long now = member.clock().nanoTime();
        SemVer version = member.membership().clusterVersion();
        if (Objects.equals(version, versionSeen) && now - followNanos < 0) return work;
        versionSeen = version;
        followNanos = now + PERIOD_NANOS;
        followWithStorage();
        return work + 1;
    }

    @Override
    public long nextDeadlineNanos() {
        return Math.min(followNanos, Math.min(clusterVersion.nextDeadlineNanos(), downgrade.nextDeadlineNanos()));
    }

    private final class Deciding implements LeaderDuty.Task {
        private boolean surveyed;

        @Override
        public void lead(Round round) {
            surveyed = true;
            survey(round, VersionMonitor.this::decide);
        }

        /** If the cluster may include members on earlier releases, asks once for the warnings that this logs. */
        @Override
        public void follow() {
            SemVer version = member.membership().clusterVersion();
            if (!surveyed && (version == null || version.isBelow(SemVer.SERVER))) survey.ask(unused -> {});
            surveyed = true;
        }
    }

    /** Queries all members for their versions. */
    private void survey(Round round, BiConsumer<Round, Map<Long, @Nullable SemVer>> then) {
        survey.ask(round.await(servers -> {
            if (round.leads() && !proposing) then.accept(round, servers);
        }));
    }

    private void decide(Round round, Map<Long, @Nullable SemVer> servers) {
        Membership.State state = member.membership();
        SemVer current = state.clusterVersion();
        SemVer wanted = VersionRules.clusterVersion(current, state.downgrade(), VersionSurvey.lowest(servers));
        if (wanted == null) return;
        if (current == null) {
            LOG.atInfo()
                    .addKeyValue("cluster-version", wanted.majorMinor())
                    .log("setting up initial cluster version using v3 API");
        } else {
            LOG.atInfo()
                    .addKeyValue("from", current.majorMinor())
                    .addKeyValue("to", wanted.majorMinor())
                    .log("updating cluster version using v3 API");
        }
        Bytes request = Bytes.of(ClusterVersionSetRequest.newBuilder()
                .setVer(wanted.toString())
                .build()
                .toByteArray());
        propose(
                round,
                Kind.CLUSTER_VERSION_SET,
                request,
                "failed to update cluster version",
                () -> LOG.atInfo()
                        .addKeyValue("cluster-version", wanted.majorMinor())
                        .log("cluster version is updated"));
    }

    private void endDowngrade(Round round, Map<Long, @Nullable SemVer> servers) {
        SemVer target = SemVer.parse(member.membership().downgrade().target());
        if (target == null) return;
        for (Map.Entry<Long, @Nullable SemVer> server : servers.entrySet()) {
            SemVer version = server.getValue();
            if (version == null) return;
            if (version.isSameMinor(target)) continue;
            LOG.atWarn()
                    .addKeyValue("remote-member-id", Member.hex(server.getKey()))
                    .addKeyValue("current-server-version", version.minorOnly().toString())
                    .addKeyValue("target-version", target.minorOnly().toString())
                    .log("remotes server has mismatching etcd version");
            return;
        }
        LOG.atInfo().addKeyValue("cluster-version", target.toString()).log("the cluster has been downgraded");
        propose(
                round,
                Kind.DOWNGRADE_INFO_SET,
                Bytes.of(DowngradeInfoSetRequest.getDefaultInstance().toByteArray()),
                "failed to cancel downgrade",
                () -> {});
    }

    private void propose(Round round, Kind kind, Bytes request, String failure, Runnable then) {
        proposing = true;
        round.propose(kind, request, outcome -> {
            proposing = false;
            switch (outcome) {
                case Outcome.Done unused -> then.run();
                case Outcome.Refused(var why)
                when why == Refusal.STOPPED -> LOG.atDebug().log("the member is stopping: " + failure);
                case Outcome.Refused(var why) ->
                    LOG.atWarn().addKeyValue("error", why.toString()).log(failure);
            }
        });
    }

    private void followWithStorage() {
        SemVer cluster = member.membership().clusterVersion();
        if (cluster == null || cluster.isSameMinor(VersionRules.LOWEST)) return;
        boolean taken = member.applying().onApply(() -> {
            SemVer stored = StorageVersion.of(member.backend());
            if (stored != null && stored.isSameMinor(cluster)) return;
            // Wait for the snapshot: an older release cannot read the log from before the downgrade, and operators stop
            // this member as soon as they see the lower storage version.
            if (stored != null && cluster.isBelow(stored) && member.applying().snapshotPending()) return;
            LOG.atInfo()
                    .addKeyValue("cluster-version", cluster.toString())
                    .addKeyValue("storage-version", stored == null ? "3.5.0" : stored.toString())
                    .log("cluster version differs from storage version.");
            if (stored == null && FIRST_STORED.isBelow(cluster)) logUpdated(FIRST_STORED);
            logUpdated(cluster.minorOnly());
            StorageVersion.set(member.backend(), cluster);
            if (!member.membership().downgrade().enabled()) return;
            LOG.atInfo()
                    .addKeyValue(
                            "target-version", member.membership().downgrade().target())
                    .addKeyValue("server-version", SemVer.SERVER.toString())
                    .log("The server is ready to downgrade");
        });
        if (!taken) versionSeen = null; // apply queue full; retry next cycle
    }

    private static void logUpdated(SemVer version) {
        LOG.atInfo().addKeyValue("new-storage-version", version.toString()).log("updated storage version");
    }
}
