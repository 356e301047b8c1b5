package io.binnacle.member.cluster;

import io.binnacle.member.apply.Member;
import io.binnacle.member.apply.Refusal;
import io.binnacle.member.cluster.HashSurvey.PeerHash;
import io.binnacle.member.cluster.OtherMembers.KeysHash;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What follows from the hashes that members have of their keys: who is damaged. Hashes can be compared only when they
 * were taken at one revision and with one compact revision.
 *
 * @param self the member that compares, the leader but at its start
 */
record HashComparison(long self) {

    private static final Logger LOG = LoggerFactory.getLogger(HashComparison.class);

    /** At a member's start, before it serves anybody: whether another member has other keys. */
    boolean differsAtStart(KeysHash own, List<PeerHash> peers) {
        boolean differs = false;
        for (PeerHash peer : peers) {
            switch (peer.reply()) {
                case Reply.Got(KeysHash theirs) -> {
                    if (theirs.hash() == own.hash()) continue;
                    boolean comparable = theirs.compacted() == own.compacted();
                    differs |= comparable;
                    log(
                            own,
                            peer.peer(),
                            theirs,
                            comparable
                                    ? "found different hash values from remote peer"
                                    : "found different compact revision values from remote peer");
                }
                case Reply.Refused(Refusal why) ->
                    log(
                            own,
                            peer.peer(),
                            null,
                            why == Refusal.FUTURE_REVISION
                                    ? "cannot fetch hash from slow remote peer"
                                    : "cannot fetch hash from remote peer; local member is behind");
                case Reply.Unreachable<KeysHash> _ -> {
                    /* was logged when it was asked, and proves nothing */
                }
            }
        }
        return differs;
    }

    private void log(KeysHash own, Member peer, @Nullable KeysHash theirs, String what) {
        var line = LOG.atWarn()
                .addKeyValue("local-member-id", Member.hex(self))
                .addKeyValue("local-member-revision", own.revision())
                .addKeyValue("local-member-compact-revision", own.compacted())
                .addKeyValue("local-member-hash", Integer.toUnsignedLong(own.hash()))
                .addKeyValue("remote-peer-id", Member.hex(peer.id()))
                .addKeyValue("remote-peer-endpoints", peer.peerUrls());
        if (theirs != null) {
            line = line.addKeyValue("remote-peer-revision", theirs.current())
                    .addKeyValue("remote-peer-compact-revision", theirs.compacted())
                    .addKeyValue("remote-peer-hash", Integer.toUnsignedLong(theirs.hash()));
        }
        line.log(what);
    }

    /**
     * The leader's regular look: its own hash, those of the others at that revision, and its own again when it was sure
     * to lead.
     *
     * @return the first member found damaged, null if none is
     */
    @Nullable
    Long damagedPeer(KeysHash first, List<PeerHash> peers, KeysHash second) {
        Long damaged = null;
        if (second.hash() != first.hash()
                && second.revision() == first.revision()
                && second.compacted() == first.compacted()) {
            LOG.atWarn()
                    .addKeyValue("revision-1", first.revision())
                    .addKeyValue("compact-revision-1", first.compacted())
                    .addKeyValue("hash-1", Integer.toUnsignedLong(first.hash()))
                    .addKeyValue("revision-2", second.revision())
                    .addKeyValue("compact-revision-2", second.compacted())
                    .addKeyValue("hash-2", Integer.toUnsignedLong(second.hash()))
                    .log("found hash mismatch");
            damaged = self;
        }
        int checked = 0;
        for (PeerHash peer : peers) {
            if (!(peer.reply() instanceof Reply.Got(KeysHash theirs))) continue;
            checked++;
            boolean bad = isDamaged(first, peer.peer(), theirs, second);
            if (bad && damaged == null) damaged = peer.peer().id();
        }
        LOG.atInfo().addKeyValue("number-of-peers-checked", checked).log("finished peer corruption check");
        return damaged;
    }

    /** Nobody can be ahead of a leader that was sure to lead after they answered. */
    private static boolean isDamaged(KeysHash first, Member peer, KeysHash theirs, KeysHash second) {
        String id = Member.hex(peer.id());
        boolean damaged = false;
        if (theirs.current() > second.current()) {
            LOG.atWarn()
                    .addKeyValue("leader-revision", second.current())
                    .addKeyValue("follower-revision", theirs.current())
                    .addKeyValue("follower-peer-id", id)
                    .log("revision from follower must be less than or equal to leader's");
            damaged = true;
        }
        if (theirs.compacted() > second.compacted()) {
            LOG.atWarn()
                    .addKeyValue("leader-compact-revision", second.compacted())
                    .addKeyValue("follower-compact-revision", theirs.compacted())
                    .addKeyValue("follower-peer-id", id)
                    .log("compact revision from follower must be less than or equal to leader's");
            damaged = true;
        }
        if (theirs.compacted() == first.compacted() && theirs.hash() != first.hash()) {
            LOG.atWarn()
                    .addKeyValue("leader-compact-revision", second.compacted())
                    .addKeyValue("leader-hash", Integer.toUnsignedLong(first.hash()))
                    .addKeyValue("follower-compact-revision", theirs.compacted())
                    .addKeyValue("follower-hash", Integer.toUnsignedLong(theirs.hash()))
                    .addKeyValue("follower-peer-id", id)
                    .log("same compact revision then hashes must match");
            damaged = true;
        }
        return damaged;
    }

    /** What the hashes that one compaction took on all members say. */
    sealed interface Verdict {

        /** All members have the same. */
        record Consistent() implements Verdict {}

        /** Not all could be compared, and those that could have the same: an older compaction may say more. */
        record Unclear() implements Verdict {}

        /** These members differ from a majority; 0 stands for whoever it is where no majority has the same. */
        record Damaged(List<Long> members) implements Verdict {}
    }

    Verdict ofCompaction(KeysHash own, List<PeerHash> peers) {
        Map<Integer, List<Long>> byHash = new TreeMap<>();
        byHash.computeIfAbsent(own.hash(), hash -> new ArrayList<>()).add(self);
        int checked = 0;
        for (PeerHash peer : peers) {
            if (!(peer.reply() instanceof Reply.Got(KeysHash theirs))) {
                logSkipped(peers.size(), peer.peer(), "no response");
            } else if (theirs.compacted() != own.compacted()) {
                logSkipped(
                        peers.size(),
                        peer.peer(),
                        "the peer's CompactRevision " + theirs.compacted() + " doesn't match leader's CompactRevision "
                                + own.compacted());
            } else {
                checked++;
                byHash.computeIfAbsent(theirs.hash(), hash -> new ArrayList<>())
                        .add(peer.peer().id());
            }
        }
        if (byHash.size() > 1) return judge(own, byHash, peers.size() + 1);
        boolean all = checked == peers.size();
        var line = all
                ? LOG.atInfo().addKeyValue("number-of-peers-checked", checked)
                : LOG.atWarn()
                        .addKeyValue("number-of-peers-checked", checked)
                        .addKeyValue("number-of-peers", peers.size());
        line.addKeyValue("revision", own.revision())
                .addKeyValue("compactRevision", own.compacted())
                .log(
                        all
                                ? "successfully checked hash on whole cluster"
                                : "skipped revision in compaction hash check; was not able to check all peers");
        return all ? new Verdict.Consistent() : new Verdict.Unclear();
    }

    private void logSkipped(int peers, Member peer, String reason) {
        LOG.atWarn()
                .addKeyValue("number-of-peers", peers)
                .addKeyValue("leader-id", Member.hex(self))
                .addKeyValue("peer-id", Member.hex(peer.id()))
                .addKeyValue("reason", reason)
                .log("Skipped peer's hash");
    }

    /** Whatever a majority of the members has is right. */
    private Verdict judge(KeysHash own, Map<Integer, List<Long>> byHash, int members) {
        int quorum = members / 2 + 1;
        Integer right = null;
        for (Map.Entry<Integer, List<Long>> group : byHash.entrySet()) {
            if (group.getValue().size() >= quorum) right = group.getKey();
        }
        List<Long> damaged = new ArrayList<>();
        if (right == null) {
            LOG.atError()
                    .addKeyValue("leader-id", Member.hex(self))
                    .addKeyValue("leader-revision", own.revision())
                    .addKeyValue("leader-compact-revision", own.compacted())
                    .addKeyValue("leader-hash", Integer.toUnsignedLong(own.hash()))
                    .log("Detected compaction hash mismatch but cannot identify the corrupted members, "
                            + "so intentionally set the memberID as 0");
            damaged.add(0L);
        }
        for (Map.Entry<Integer, List<Long>> group : byHash.entrySet()) {
            if (group.getKey().equals(right)) continue;
            if (right != null) damaged.addAll(group.getValue());
            LOG.atError()
                    .addKeyValue("leader-id", Member.hex(self))
                    .addKeyValue("leader-revision", own.revision())
                    .addKeyValue("leader-compact-revision", own.compacted())
                    .addKeyValue("leader-hash", Integer.toUnsignedLong(own.hash()))
                    .addKeyValue("peer-hash", Integer.toUnsignedLong(group.getKey()))
                    .addKeyValue(
                            "peer-ids",
                            String.join(
                                    ",",
                                    group.getValue().stream().map(Member::hex).toList()))
                    .addKeyValue("quorum-exist", right != null)
                    .log("Detected compaction hash mismatch");
        }
        return new Verdict.Damaged(List.copyOf(damaged));
    }
}
