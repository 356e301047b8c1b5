package io.binnacle.member.replication.cluster;

import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.startup.StartError;
import io.binnacle.member.replication.transport.RemoteCluster.Versions;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.SemVer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a member from starting next to older etcd members whose state would diverge from its own. Runs before the
 * agents do, so the member has not voted or applied anything and etcd can take its directory back. Blocks the startup
 * thread. Unresponsive members do not prevent startup.
 */
public final class InitialPeerCheck {

    private static final long ANSWER_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);
    /** Earlier releases of etcd can send a snapshot whose database is behind its index. */
    private static final SemVer OLDEST = new SemVer(3, 5, 5);

    /** The state and settings of this member that older releases of etcd treat differently. */
    record Local(boolean users, boolean alarm, int learnersMax, boolean v2, boolean standby) {}

    private InitialPeerCheck() {}

    /**
     * Runs the check.
     *
     * @param v2 whether the configuration asks for the v2 API
     * @throws StartError naming the peer, the danger and the remedy
     */
    public static void run(LocalMember member, OtherMembers others, boolean v2)
            throws StartError, InterruptedException {
        Local local = new Local(
                member.published().auth().enabled(),
                !member.published().alarms().raised().isEmpty(),
                member.setup().cluster().learnersMax(),
                v2,
                member.isStandby());
        SemVer cluster = member.membership().clusterVersion();
        boolean founding = member.published().appliedIndex() == 0
                && !member.setup().cluster().joinsExisting();
        boolean mayBeMixed = cluster == null ? !founding : cluster.isBelow(SemVer.SERVER);
        if (!mayBeMixed || member.setup().cluster().forceNewCluster()) return;
        for (Map.Entry<Long, SemVer> peer : versions(member, others).entrySet()) {
            String danger = danger(peer.getValue(), local);
            if (danger == null) continue;
            throw new StartError("refusing to start next to member " + Member.hex(peer.getKey()) + " (etcd "
                    + peer.getValue() + "): " + danger + ". Until then, run etcd in this member's place");
        }
    }

    /** Why this member must not run next to a peer of the given version; null if it may. */
    static @Nullable String danger(SemVer peer, Local local) {
        // A standby that diverges harms only itself, and says so. It gets the warning of VersionSurvey instead.
        String fault = local.standby() && !peer.isBelow(OLDEST) ? null : fault(peer, local);
        if (fault != null) return fault;
        boolean is35 = peer.isSameMinor(OLDEST);
        if (is35 && local.learnersMax() != 1) {
            return "it admits exactly one learner, so the member lists could diverge; remove --max-learners";
        }
        if (is35 && local.v2()) {
            return "a snapshot from this member would erase its v2 keys; move them to v3 and remove --enable-v2";
        }
        return null;
    }

    /** The known fault of that release which would affect this member; null if there is none. */
    private static @Nullable String fault(SemVer peer, Local local) {
        SemVer needed = VersionRules.patchNeeded(peer);
        if (needed == null) return null;
        String upgrade = "; upgrade it to " + needed + " or later";
        if (peer.isBelow(OLDEST) || (peer.isSameMinor(OLDEST) && peer.patch() < OLDEST.patch())) {
            return "this member could not install all of its snapshots" + upgrade;
        }
        if (local.users()) return "with authentication enabled it applies writes that this member rejects" + upgrade;
        return local.alarm()
                ? "during an alarm it applies writes that this member rejects" + upgrade + ", or disarm the alarm"
                : null;
    }

    private static Map<Long, SemVer> versions(LocalMember member, OtherMembers others) throws InterruptedException {
        List<Member> peers = member.membership().others(member.id());
        Map<Long, SemVer> versions = new ConcurrentSkipListMap<>();
        CountDownLatch answered = new CountDownLatch(peers.size());
        for (Member peer : peers) {
            others.versions(peer, ANSWER_NANOS_MAX, reply -> {
                if (reply instanceof Reply.Got(Versions(String server, String unused))) {
                    SemVer version = SemVer.parse(server);
                    if (version != null) versions.put(peer.id(), version);
                }
                answered.countDown();
            });
        }
        var unused = answered.await(2 * ANSWER_NANOS_MAX, TimeUnit.NANOSECONDS);
        return versions;
    }
}
