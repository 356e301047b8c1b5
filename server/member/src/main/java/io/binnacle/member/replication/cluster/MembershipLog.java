package io.binnacle.member.replication.cluster;

import io.binnacle.io.Agent;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.Membership;
import io.binnacle.member.state.commands.SemVer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/** The core agent that logs membership changes for operators. */
public final class MembershipLog implements Agent {

    private static final Logger LOG = LoggerFactory.getLogger(MembershipLog.class);

    private final LocalMember member;
    private Membership.State seen;

    /** Immediately logs the membership recovered from the member's database. */
    public MembershipLog(LocalMember member) {
        this.member = member;
        this.seen = member.membership();
        for (Member each : seen.members()) {
            ofCluster()
                    .addKeyValue("recovered-remote-peer-id", Member.hex(each.id()))
                    .addKeyValue("recovered-remote-peer-urls", each.peerUrls())
                    .addKeyValue("recovered-remote-peer-is-learner", each.learner())
                    .log("recovered/added member from store");
        }
        SemVer version = seen.clusterVersion();
        if (version == null) return;
        LOG.atInfo().addKeyValue("cluster-version", version.majorMinor()).log("enabled capabilities for version");
        LOG.atInfo().addKeyValue("cluster-version", version.majorMinor()).log("set cluster version from store");
    }

    private LoggingEventBuilder ofCluster() {
        return LOG.atInfo()
                .addKeyValue("cluster-id", Member.hex(member.clusterId()))
                .addKeyValue("local-member-id", Member.hex(member.id()));
    }

    @Override
    public String name() {
        return "membership-log";
    }

    @Override
    public int doWork() {
        Membership.State before = seen;
        Membership.State now = member.membership();
        seen = now;
        if (now.equals(before)) return 0;
        for (Member each : now.members()) changed(before.member(each.id()), each);
        for (Member each : before.members()) {
            if (now.member(each.id()) != null) continue;
            ofCluster()
                    .addKeyValue("removed-remote-peer-id", Member.hex(each.id()))
                    .addKeyValue("removed-remote-peer-urls", each.peerUrls())
                    .addKeyValue("removed-remote-peer-is-learner", each.learner())
                    .log("removed member");
        }
        versionChanged(before.clusterVersion(), now.clusterVersion());
        return 1;
    }

    private void changed(@Nullable Member before, Member now) {
        if (before == null) {
            ofCluster()
                    .addKeyValue("added-peer-id", Member.hex(now.id()))
                    .addKeyValue("added-peer-peer-urls", now.peerUrls())
                    .addKeyValue("added-peer-is-learner", now.learner())
                    .log("added member");
        } else if (before.learner() && !now.learner()) {
            ofCluster().addKeyValue("promoted-member-id", Member.hex(now.id())).log("promote member");
        } else if (!before.peerUrls().equals(now.peerUrls())) {
            ofCluster()
                    .addKeyValue("updated-remote-peer-id", Member.hex(now.id()))
                    .addKeyValue("updated-remote-peer-urls", now.peerUrls())
                    .addKeyValue("updated-remote-peer-is-learner", now.learner())
                    .log("updated member");
        }
    }

    private void versionChanged(@Nullable SemVer before, @Nullable SemVer now) {
        if (now == null || now.equals(before)) return;
        if (before == null) {
            ofCluster().addKeyValue("cluster-version", now.majorMinor()).log("set initial cluster version");
        } else {
            ofCluster()
                    .addKeyValue("from", before.majorMinor())
                    .addKeyValue("to", now.majorMinor())
                    .log("updated cluster version");
        }
    }
}
