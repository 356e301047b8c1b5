package io.binnacle.member.replication.cluster;

import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.api.membershippb.ClusterVersionSetRequest;
import io.binnacle.api.membershippb.DowngradeInfoSetRequest;
import io.binnacle.base.Bytes;
import io.binnacle.io.Agent;
import io.binnacle.member.replication.consensus.Leadership;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.Membership;
import io.binnacle.member.state.commands.Outcome;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.member.state.commands.SemVer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The leader's duties that ask all members for their versions: one sets the cluster's, and one ends a downgrade. */
public abstract class VersionMonitor extends Duty {

    private static final Logger LOG = LoggerFactory.getLogger(VersionMonitor.class);
    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(4);
    final VersionSurvey survey;

    private VersionMonitor(String name, LocalMember member, long periodNanos, VersionSurvey survey) {
        super(name, member, periodNanos);
        this.survey = survey;
    }

    /**
     * All duties that concern versions.
     *
     * @param downgradeCheckNanos interval between checks for a completed downgrade, 0 to disable
     */
    public static List<Agent> duties(LocalMember member, OtherMembers others, long downgradeCheckNanos) {
        VersionSurvey survey = new VersionSurvey(member, others);
        List<Agent> all = new ArrayList<>(List.of(new ClusterVersion(member, survey)));
        if (downgradeCheckNanos > 0) all.add(new Downgrade(member, downgradeCheckNanos, survey));
        all.add(new StorageVersionMonitor(member, PERIOD_NANOS));
        return all;
    }

    private static final class ClusterVersion extends VersionMonitor {
        private long termSeen;
        private boolean surveyed;

        ClusterVersion(LocalMember member, VersionSurvey survey) {
            super("cluster-version", member, PERIOD_NANOS, survey);
        }

        /** A new leader decides as soon as it has applied an entry of its term. */
        @Override
        protected void turn() {
            Leadership now = member.raft().leadership();
            if (!now.local() || now.term() == termSeen || member.published().appliedTerm() != now.term()) return;
            termSeen = now.term();
            repeatIn(0);
        }

        /** A follower that may have peers on earlier versions asks once, for the warnings that this logs. */
        @Override
        protected void round() {
            SemVer version = member.membership().clusterVersion();
            if (leads() || (!surveyed && (version == null || version.isBelow(SemVer.SERVER))))
                survey.ask(await(this::decide));
            surveyed = true;
        }

        /** A standby that has taken over keeps the way back open, since older etcd cannot join a newer cluster. */
        private boolean isHeld(@Nullable SemVer current, SemVer wanted) {
            return member.setup().attributes().standby() && current != null && current.isBelow(wanted);
        }

        private void decide(Map<Long, @Nullable SemVer> servers) {
            if (!leads()) return;
            Membership.State state = member.membership();
            SemVer current = state.clusterVersion();
            SemVer wanted = VersionRules.clusterVersion(current, state.downgrade(), VersionSurvey.lowest(servers));
            if (wanted == null || isHeld(current, wanted)) return;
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
                    Kind.CLUSTER_VERSION_SET,
                    request,
                    "failed to update cluster version",
                    () -> LOG.atInfo()
                            .addKeyValue("cluster-version", wanted.majorMinor())
                            .log("cluster version is updated"));
        }
    }

    private static final class Downgrade extends VersionMonitor {
        Downgrade(LocalMember member, long periodNanos, VersionSurvey survey) {
            super("downgrade", member, periodNanos, survey);
        }

        @Override
        protected void round() {
            if (leads() && member.membership().downgrade().enabled()) survey.ask(await(this::end));
        }

        private void end(Map<Long, @Nullable SemVer> servers) {
            SemVer target = SemVer.parse(member.membership().downgrade().target());
            if (target == null || !leads()) return;
            for (Map.Entry<Long, @Nullable SemVer> server : servers.entrySet()) {
                SemVer version = server.getValue();
                if (version == null) return;
                if (version.isSameMinor(target)) continue;
                LOG.atWarn()
                        .addKeyValue("remote-member-id", Member.hex(server.getKey()))
                        .addKeyValue(
                                "current-server-version", version.minorOnly().toString())
                        .addKeyValue("target-version", target.minorOnly().toString())
                        .log("remotes server has mismatching etcd version");
                return;
            }
            LOG.atInfo().addKeyValue("cluster-version", target.toString()).log("the cluster has been downgraded");
            propose(
                    Kind.DOWNGRADE_INFO_SET,
                    Bytes.of(DowngradeInfoSetRequest.getDefaultInstance().toByteArray()),
                    "failed to cancel downgrade",
                    () -> {});
        }
    }

    final void propose(Kind kind, Bytes request, String failure, Runnable then) {
        propose(kind, request, await(outcome -> {
            switch (outcome) {
                case Outcome.Done unused -> then.run();
                case Outcome.Refused(var why)
                when why == Refusal.STOPPED -> LOG.atDebug().log("the member is stopping: " + failure);
                case Outcome.Refused(var why) ->
                    LOG.atWarn().addKeyValue("error", why.toString()).log(failure);
            }
        }));
    }
}
