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
 * Identifies corrupted members by comparing their key hashes. Hashes are comparable only if taken at the same revision
 * and compact revision.
 *
 * @param self the member doing the comparison; the leader, except in the startup check
 */
record HashComparison(long self) {

    private static final Logger LOG = LoggerFactory.getLogger(HashComparison.class);

    /** The startup check, run before serving: whether any peer's keys differ from ours. */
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
     * The leader's periodic check. Compares its own hash, the peers' hashes at that revision, and a second local hash
     * taken after confirming leadership.
     *
     * @return the first corrupted member found, or null if there is none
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

    /** No peer can be ahead of a leader that confirmed its leadership after the peer responded. */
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

    /** The result of comparing one compaction's hashes across all members. */
    sealed interface Verdict {

        /** All hashes match. */
        record Consistent() implements Verdict {}

        /** Some hashes could not be compared and the rest match. An older compaction may be conclusive. */
        record Unclear() implements Verdict {}

        /** These members differ from the majority. Without a majority, id 0 denotes an unidentified member. */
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

    /** The majority's hash is considered correct. */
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
