package io.binnacle.member.safety.guard;

import io.binnacle.base.MemberIds;
import io.binnacle.member.replication.consensus.MessageFilter;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.startup.DataOwner;
import io.binnacle.member.replication.startup.Losses;
import io.binnacle.member.replication.startup.Remedy;
import io.binnacle.member.replication.transport.DiallingPeer;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.config.MemberSetup;
import io.binnacle.member.state.health.LogEnd;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the peers what they know of this member, and learns how far they have come. If a peer knows more of it than its
 * log holds, the first of these cases applies:
 *
 * <ol>
 *   <li>The member was restored since. The two ignore each other, as their logs are unrelated.
 *   <li>Its log is empty, or it is the only voter. No quorum can bring it up to date, which is a {@link DataLoss}.
 *   <li>It serves already. Its quorum outweighs the peer.
 *   <li>Otherwise its disk was rolled back, and it goes into {@link Quarantine}.
 * </ol>
 *
 * <p>Confined to the core thread.
 */
final class PeerCheck {

    private static final Logger LOG = LoggerFactory.getLogger(PeerCheck.class);

    private static final int PEERS_MAX = 128;
    /**
     * A peer that sends messages for this many election timeouts, or a minute, but cannot be asked is admitted, so that
     * a one-way firewall does not keep this member out for good.
     */
    private static final int UNASKED_ELECTIONS_MAX = 15;

    /** How a peer's log relates to this member's. */
    private enum History {
        SHARED,
        /** This member was restored, and the peer has the data from before. */
        OLDER,
        /** The peer was restored, and this member has the data from before. */
        NEWER
    }

    private static final class Peer {
        List<String> advertised = List.of();
        boolean asking;
        long nextNanos;
        boolean verified;
        /** Whether it answered the last question. */
        boolean answers;

        PeerReport report = PeerReport.NONE;
        History history = History.SHARED;
        /** For how long it has sent messages without a long pause. */
        long heardForNanos;

        boolean heard;
        long heardNanos;

        Peer(long nowNanos) {
            nextNanos = nowNanos;
        }
    }

    private final LocalMember member;
    private final MessageFilter filter;
    private final GuardFile file;
    private final PeerQueries queries;
    private final DataLoss dataLoss;
    private final Map<Long, Peer> peers = new TreeMap<>();

    PeerCheck(LocalMember member, GuardFile file, PeerQueries queries) {
        this.member = member;
        this.filter = member.raft().filter();
        this.file = file;
        this.queries = queries;
        this.dataLoss = new DataLoss(member, file);
    }

    /** Whether a sender's messages may be taken: it was asked, and knows of no data loss here. If not, asks it. */
    boolean isVerified(long id) {
        Peer peer = peer(id);
        if (peer == null || peer.history != History.SHARED) return false;
        if (peer.verified) return true;
        long now = member.clock().nanoTime();
        MemberSetup.Timing timing = member.setup().timing();
        long waitNanos = timing.waitNanos(UNASKED_ELECTIONS_MAX);
        long pauseNanos = peer.heard ? now - peer.heardNanos : 0;
        // One pause never makes up the whole wait: the peer may have been down, and can be asked now.
        peer.heardForNanos =
                pauseNanos > 3 * timing.electionNanos() ? 0 : peer.heardForNanos + Math.min(pauseNanos, waitNanos / 2);
        peer.heard = true;
        peer.heardNanos = now;
        ask(id, peer);
        return peer.heardForNanos >= waitNanos;
    }

    /** Whether this member forms a quorum with the voters that {@link #isVerified} accepts. */
    boolean hasAskedQuorum() {
        long waitNanos = member.setup().timing().waitNanos(UNASKED_ELECTIONS_MAX);
        List<Long> voters = member.raft().confState().voters();
        int asked = 0;
        for (long id : voters) {
            Peer peer = peers.get(id);
            if (id == member.id() || (peer != null && (peer.verified || peer.heardForNanos >= waitNanos))) asked++;
        }
        return asked > voters.size() / 2;
    }

    /** Asks a peer that has just dialled in, also at the URLs it gives: it may have joined or moved meanwhile. */
    void called(DiallingPeer caller) {
        Peer peer = caller.clusterId() == member.clusterId() ? peer(caller.id()) : null;
        if (peer == null || peer.verified) return;
        if (peer.advertised.isEmpty()) peer.nextNanos = member.clock().nanoTime();
        peer.advertised = caller.peerUrls();
        ask(caller.id(), peer);
    }

    /** Asks every peer that may have news. Once the member is ready, it knows all the peers that there are. */
    void askAll() {
        Set<Long> listed = filter.peers().keySet();
        if (member.health().isReady()) peers.keySet().retainAll(listed);
        listed.forEach(this::peer);
        long applied = member.published().appliedIndex();
        peers.forEach((id, peer) -> {
            if (!peer.verified || file.isStale() || file.progress().of(id) < applied) ask(id, peer);
        });
    }

    /** What a peer has said last. */
    PeerReport report(long id) {
        Peer peer = peers.get(id);
        return peer == null ? PeerReport.NONE : peer.report;
    }

    /** Whether a peer has answered the last question, and shares this member's history. */
    boolean answers(long id) {
        Peer peer = peers.get(id);
        return peer != null && peer.answers && peer.verified;
    }

    /** Why some peer is ignored, and what to do; empty if none is. */
    String conflict() {
        return peers.entrySet().stream()
                .filter(each -> each.getValue().answers && each.getValue().history != History.SHARED)
                .map(each -> conflict(each.getKey(), each.getValue().history))
                .findFirst()
                .orElse("");
    }

    private String conflict(long id, History history) {
        return history == History.OLDER
                ? "this member was restored from a snapshot, and member " + Member.hex(id)
                        + " still has the data from before. Restore that member too. To keep the old data instead, stop"
                        + " this one and run '" + Remedy.command(new DataOwner.Known(member.id()), member.setup()) + "'"
                : "member " + Member.hex(id)
                        + " was restored from a snapshot, and this member still has the data from before. Restore all"
                        + " members from that snapshot, or stop the unwanted one and replace it";
    }

    /** Whether a peer was restored or recovered, and this member was not. */
    boolean wasRestoredSince(long id) {
        Peer peer = peers.get(id);
        return peer != null && peer.history == History.NEWER;
    }

    /** Where each peer may be reached, by id. */
    Map<Long, List<String>> urls() {
        Map<Long, List<String>> urls = new TreeMap<>();
        peers.forEach((id, peer) -> urls.put(id, urls(id, peer)));
        return urls;
    }

    private List<String> urls(long id, Peer peer) {
        Set<String> urls = new LinkedHashSet<>(filter.peers().getOrDefault(id, List.of()));
        urls.addAll(peer.advertised);
        return new ArrayList<>(urls);
    }

    private @Nullable Peer peer(long id) {
        if (peers.size() == PEERS_MAX) return peers.get(id);
        return peers.computeIfAbsent(id, unused -> new Peer(member.clock().nanoTime()));
    }

    private void ask(long id, Peer peer) {
        long now = member.clock().nanoTime();
        if (peer.asking || now - peer.nextNanos < 0) return;
        List<String> urls = urls(id, peer);
        if (urls.isEmpty()) return;
        peer.asking = true;
        peer.nextNanos = now + member.setup().timing().tickNanos();
        queries.report(id, urls, report -> {
            if (report == null || !filter.isBlank()) {
                onAnswer(id, peer, report, List.of());
            } else {
                queries.members(
                        member.clusterId(),
                        urls,
                        members -> onAnswer(
                                id, peer, members == null ? null : report, members == null ? List.of() : members));
            }
        });
    }

    private void onAnswer(long id, Peer peer, @Nullable PeerReport report, List<Member> members) {
        peer.asking = false;
        peer.answers = report != null;
        if (report == null) return;
        OptionalLong formerId = filter.isBlank() ? formerId(members) : OptionalLong.empty();
        if (formerId.isPresent() && filter.isEmpty()) {
            throw dataLoss.of(
                    formerId.getAsLong(),
                    urls(id, peer),
                    report,
                    "member " + Member.hex(id)
                            + " knows that it has already been bootstrapped, but its log holds nothing from that time");
        }
        History history = formerId.isPresent() ? History.OLDER : history(id, peer, report);
        boolean shared = history == History.SHARED;
        if (!shared && peer.history == History.SHARED) {
            LOG.atWarn().addKeyValue("reason", conflict(id, history)).log("ignoring a member that has another history");
        }
        peer.history = history;
        peer.report = shared ? report : PeerReport.NONE;
        boolean wasVerified = peer.verified;
        peer.verified = shared && compareProgress(id, peer);
        if (peer.verified && !wasVerified) filter.reconsider();
    }

    /**
     * Finds out whether a restore separates the two logs. A member predates another's restore if it knows an applied
     * index of that other member, but not its restore number.
     *
     * <p>A stored {@code guard.json} may have indexes without restore numbers, so one more sign is needed: the
     * index is beyond the restored log, the restored member has never heard of the other, or the conflict was found
     * before.
     */
    private History history(long id, Peer peer, PeerReport report) {
        boolean knownConflict = peer.history != History.SHARED;
        AppliedIndexes theirs = report.progress();
        AppliedIndexes ours = file.progress();
        boolean firstMeeting = !peer.verified && !report.log().equals(LogEnd.NONE);
        boolean unknownHere = firstMeeting && ours.of(id) == 0 && !file.isStale();
        boolean unknownThere = firstMeeting && theirs.of(member.id()) == 0 && !report.stale();
        if (firstMeeting && hasRunElsewhere(id, report)) return History.OLDER;
        if (theirs.missesRestore(member.id(), file.restore())
                && theirs.of(member.id()) > (knownConflict || unknownHere ? 0 : filter.lastIndex()))
            return History.OLDER;
        boolean newer = ours.missesRestore(id, report.restore())
                && ours.of(id)
                        > (knownConflict || unknownThere ? 0 : report.log().index());
        return newer ? History.NEWER : History.SHARED;
    }

    /**
     * Whether a peer was left out of this member's restore. The restored cluster lists it as a founder that has not run
     * yet, but its log holds a leader's entries, and does not stem from the same snapshot.
     */
    private boolean hasRunElsewhere(long id, PeerReport report) {
        Member listed = member.membership().member(id);
        boolean awaited = listed != null
                && !listed.hasRun()
                && !listed.learner()
                && !listed.name().isEmpty();
        return awaited
                && file.isRestored()
                && report.log().term() > 1
                && report.restoredRevision() != file.restoredRevision();
    }

    /** Returns whether the peer's messages may be taken. */
    private boolean compareProgress(long id, Peer peer) {
        AppliedIndexes theirs = peer.report.progress();
        long reached = theirs.of(member.id());
        if (reached <= filter.lastIndex()) {
            // A caller that is not listed may be of the cluster before a restore, and know the same ids.
            Set<Long> listed = filter.peers().keySet();
            if (listed.contains(id)) file.progress(file.progress().merged(theirs.only(listed)));
            return true;
        }
        if (filter.isSoleVoter() && !filter.peers().containsKey(id)) return false; // FormerPeers judges it
        String evidence = "member " + Member.hex(id) + " knows that it had applied entry " + reached
                + ", but its log ends at " + filter.lastIndex();
        if (filter.isEmpty() || filter.isSoleVoter()) {
            throw dataLoss.of(member.id(), urls(id, peer), peer.report, evidence);
        }
        if (!member.health().isReady() && !file.isStale()) {
            LOG.atWarn().addKeyValue("reason", evidence).log("the data directory has gone back to an earlier state");
            member.health().onCopy(LogEnd.UNREACHABLE);
            file.stale(true);
            file.save();
        }
        return true;
    }

    /** The id under which a peer knows this member to have run. etcd members can tell this much, too. */
    private OptionalLong formerId(List<Member> members) {
        return members.stream()
                .filter(each -> each.hasRun() && (each.id() == member.id() || hasSucceededIt(each)))
                .mapToLong(Member::id)
                .findFirst();
    }

    /**
     * Whether a listed member is this one under a later id. A founder that has rejoined and is wiped again derives its
     * first id from its flags, and would stop as removed instead of rejoining.
     */
    private boolean hasSucceededIt(Member listed) {
        MemberSetup setup = member.setup();
        List<String> own = setup.cluster().advertisePeerUrls();
        return new Losses(setup).rejoins()
                && listed.givenName().equals(setup.attributes().name())
                && member.id() == MemberIds.member(own, setup.cluster().initialClusterToken());
    }
}
