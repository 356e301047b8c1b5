package io.binnacle.member.guard;

import io.binnacle.member.apply.Member;
import io.binnacle.member.apply.Membership;
import io.binnacle.member.consensus.LocalMember;
import io.binnacle.member.health.LogEnd;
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
 *   <li>If too many voters are stale for such a quorum, it takes part, but helps only the newest log to lead.
 *   <li>It does the same if the whole cluster was down, and a majority has long waited for the rest. All disks may have
 *       been rolled back, and the member with the newest log cannot tell that it is stale too.
 * </ol>
 *
 * <p>Confined to the core thread.
 */
final class Quarantine {

    private static final Logger LOG = LoggerFactory.getLogger(Quarantine.class);

    /** How many election timeouts a majority waits for the rest: enough for machines that boot together. */
    private static final int ABSENT_ELECTIONS_MAX = 60;

    private final LocalMember member;
    private final GuardFile file;
    private final PeerQueries queries;
    private final PeerCheck peers;
    private final Set<Long> asked = new HashSet<>();
    private boolean follows;
    private boolean elects;
    /** The ticks for which a majority has answered and none of it has served. A pause of the process adds none. */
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
        if (member.health().state().mayVote(member.raft().admission().logEnd())) return "";
        return "the data directory is a copy and may be out of date, or its disk was rolled back. It waits for a"
                + " leader that has the newest writes: start the other members";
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
        List<Long> others = cluster.members().stream()
                .filter(each -> !each.learner() && each.id() != member.id())
                .map(Member::id)
                .toList();
        List<Long> present = others.stream().filter(peers::answers).toList();
        boolean allWereDown = present.size() >= cluster.voters() / 2
                && present.stream().allMatch(id -> peers.report(id).starting());
        waitedTicks = allWereDown ? waitedTicks + 1 : 0;
        long current = others.stream().filter(id -> !peers.report(id).stale()).count();
        if (released
                || waitedTicks
                        > (long) ABSENT_ELECTIONS_MAX * member.setup().timing().electionTicks()) {
            electAmong(present, "it waits no longer for the other voters; writes that only they have are lost");
        } else if (current <= cluster.voters() / 2) {
            electAmong(others, "no quorum is left without members on earlier states of their data");
        }
    }

    private void electAmong(List<Long> voters, String why) {
        LogEnd newest = voters.stream()
                .map(id -> peers.report(id).log())
                .max(Comparator.naturalOrder())
                .orElse(LogEnd.NONE);
        member.health().onCopy(newest);
        if (elects) return;
        elects = true;
        (voters.isEmpty() ? LOG.atInfo() : LOG.atWarn())
                .addKeyValue("reason", why)
                .log("taking part in elections on data that may be out of date; the newest log leads");
        member.raft().admission().reconsider();
    }

    private void askForQuorum() {
        peers.urls().forEach((id, urls) -> {
            if (!peers.answers(id) || !asked.add(id)) return;
            queries.hasQuorum(urls, has -> {
                asked.remove(id);
                if (follows || has == null || !has) return;
                follows = true;
                LOG.info("the data directory may be out of date; catching up with the leader before voting");
                member.raft().admission().reconsider();
            });
        });
    }
}
