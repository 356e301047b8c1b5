package io.binnacle.member.safety.guard;

import io.binnacle.base.Check;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.Membership;
import io.binnacle.member.state.config.MemberSetup.Timing;
import io.binnacle.member.state.health.LogEnd;
import io.binnacle.raft.NodeId;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds back a stale member: one on a copy of its directory, or on a disk that was rolled back. It may have forgotten
 * writes that only one other member has, so its vote could elect a leader without them.
 *
 * <ol>
 *   <li>It is silent until the others show a quorum without it, whose leader has every committed entry. It then
 *       follows, and votes once it has caught up.
 *   <li>If too many voters are stale for such a quorum, it takes part, but helps only the newest log to lead. So it
 *       does if all have long answered without finding one, as when they missed the commit of a change of members.
 *   <li>It does the same if the whole cluster was down, and a majority has long waited for the rest. All disks may have
 *       been rolled back, and the member with the newest log cannot tell that it is stale too.
 * </ol>
 *
 * <p>Confined to the core thread.
 */
final class Quarantine {

    private static final Logger LOG = LoggerFactory.getLogger(Quarantine.class);

    /** How many election timeouts, up to a minute, a majority waits for the rest: enough for machines to boot. */
    private static final int ABSENT_ELECTIONS_MAX = 60;

    private final LocalMember member;
    private final GuardFile file;
    private final PeerQueries queries;
    private final PeerCheck peers;
    private final Set<Long> asked = new HashSet<>();
    private boolean follows;
    private boolean elects;
    /** Once it elects: the log that a leader must have. */
    private LogEnd awaited = LogEnd.NONE;
    /** The ticks for which enough voters have answered, and none has served. A pause of the process adds none. */
    private long waitedTicks;

    Quarantine(LocalMember member, GuardFile file, PeerQueries queries, PeerCheck peers) {
        this.member = member;
        this.file = file;
        this.queries = queries;
        this.peers = peers;
        if (file.isStale()) member.health().onCopy(LogEnd.UNREACHABLE);
    }

    boolean admitsMessages() {
        return !file.isStale() || follows || elects;
    }

    /** What the member waits for; empty if it is not held back. */
    String waitsFor() {
        if (member.health().state().mayVote(member.raft().filter().logEnd())) return "";
        return "the data directory is a copy and may be out of date, or its disk was rolled back. It waits for a"
                + " leader that has the newest writes. " + outlook();
    }

    /** Whether the wait ends by itself if no further member starts. */
    private String outlook() {
        List<Long> others = otherVoters();
        List<Long> present = others.stream().filter(peers::answers).toList();
        int half = member.membership().voters() / 2;
        boolean hasNewest = newest(present).compareTo(awaited) >= 0
                || member.raft().filter().logEnd().compareTo(awaited) >= 0;
        boolean canElect = elects && hasNewest && present.size() >= half;
        if (canElect || current(present) > half) return "Enough members answer, so this ends by itself";
        if (waitedTicks > 0) {
            return "Start the other members. All were down, so it goes on without them within a minute";
        }
        // etcd does not say that it has restarted.
        boolean restartHelps = present.size() >= half
                && present.stream().noneMatch(id -> peers.report(id).log().equals(LogEnd.NONE));
        return "This does not end by itself: start the other members"
                + (restartHelps
                        ? ". If those are lost, a restart of the ones that answer ends it within a minute"
                        : "");
    }

    private List<Long> otherVoters() {
        return member.membership().otherVoters(member.id()).stream()
                .map(Member::id)
                .toList();
    }

    private long current(List<Long> voters) {
        return voters.stream().filter(id -> !peers.report(id).stale()).count();
    }

    /** The newest log of those voters. */
    private LogEnd newest(List<Long> voters) {
        return voters.stream()
                .map(id -> peers.report(id).log())
                .max(Comparator.naturalOrder())
                .orElse(LogEnd.NONE);
    }

    /**
     * Call once per tick.
     *
     * @param released whether the operator has given up the voters that do not answer
     */
    void tick(boolean released) {
        if (!file.isStale()) return;
        if (!follows) askForQuorum();
        Membership.State cluster = member.membership();
        List<Long> others = otherVoters();
        List<Long> present = others.stream().filter(peers::answers).toList();
        boolean allWereDown = present.size() >= cluster.voters() / 2
                && present.stream().allMatch(id -> peers.report(id).starting());
        boolean allAnswer = present.size() == others.size();
        boolean leaderless = member.raft().leadership().leader() == NodeId.NONE;
        waitedTicks = allWereDown || (allAnswer && leaderless) ? waitedTicks + 1 : 0;
        Timing timing = member.setup().timing();
        boolean overdue = waitedTicks > timing.waitNanos(ABSENT_ELECTIONS_MAX) / timing.tickNanos();
        if (released || (overdue && !allAnswer)) {
            electAmong(present, "it waits no longer for the other voters; writes that only they have are lost");
        } else if (overdue || current(others) <= cluster.voters() / 2) {
            electAmong(others, "no quorum is left without members on earlier states of their data");
        }
    }

    private void electAmong(List<Long> voters, String why) {
        Check.that(file.isStale(), "a member on current data is in quarantine");
        awaited = newest(voters);
        member.health().onCopy(awaited);
        if (elects) return;
        elects = true;
        (voters.isEmpty() ? LOG.atInfo() : LOG.atWarn())
                .addKeyValue("reason", why)
                .log("taking part in elections on data that may be out of date; the newest log leads");
        member.raft().filter().reconsider();
    }

    private void askForQuorum() {
        peers.urls().forEach((id, urls) -> {
            if (!peers.answers(id) || !asked.add(id)) return;
            queries.hasQuorum(urls, has -> {
                asked.remove(id);
                if (follows || has == null || !has) return;
                follows = true;
                LOG.info("the data directory may be out of date; catching up with the leader before voting");
                member.raft().filter().reconsider();
            });
        });
    }
}
