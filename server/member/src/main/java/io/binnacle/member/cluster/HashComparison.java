package io.binnacle.member.cluster;

import io.binnacle.member.apply.Member;
import io.binnacle.member.apply.Refusal;
import io.binnacle.member.cluster.HashSurvey.PeerHash;
import io.binnacle.member.cluster.OtherMembers.KeysHash;
import io.binnacle.member.consensus.LocalMember;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Identifies corrupted members by comparing their key hashes. Hashes are comparable only if taken at the same revision
 * and compact revision.
 *
 * @param self the member doing the comparison; the leader, except in the startup check
 * @param voters the members whose hashes decide
 */
record HashComparison(long self, Set<Long> voters) {

    private static final Logger LOG = LoggerFactory.getLogger(HashComparison.class);

    static HashComparison of(LocalMember member) {
        return new HashComparison(
                member.id(),
                member.membership().members().stream()
                        .filter(each -> !each.learner())
                        .map(Member::id)
                        .collect(Collectors.toSet()));
    }

    /** The startup check, run before serving. */
    Verdict atStart(KeysHash own, List<PeerHash> peers) {
        Tally tally = new Tally(own.hash());
        for (PeerHash peer : peers) {
            switch (peer.reply()) {
                case Reply.Got(KeysHash theirs) -> {
                    boolean comparable = theirs.compacted() == own.compacted();
                    if (comparable || theirs.hash() == own.hash()) tally.add(peer.peer(), theirs.hash());
                    if (theirs.hash() == own.hash()) continue;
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
                case Reply.Unreachable<KeysHash> unused -> {
                    /* was logged when it was asked, and proves nothing */
                }
            }
        }
        return tally.verdict();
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
     */
    Verdict ofKeys(KeysHash first, List<PeerHash> peers, KeysHash second) {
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
            return new Verdict.Damaged(List.of(self));
        }
        Tally tally = new Tally(first.hash());
        int checked = 0;
        for (PeerHash peer : peers) {
            if (!(peer.reply() instanceof Reply.Got(KeysHash theirs))) continue;
            checked++;
            logDifferences(first, peer.peer(), theirs, second);
            // No peer can be ahead of a leader that confirmed its leadership after the peer responded.
            if (theirs.current() > second.current() || theirs.compacted() > second.compacted()) {
                tally.add(peer.peer(), Tally.AHEAD);
            } else if (theirs.compacted() == first.compacted()) {
                tally.add(peer.peer(), theirs.hash());
            }
        }
        LOG.atInfo().addKeyValue("number-of-peers-checked", checked).log("finished peer corruption check");
        return tally.verdict();
    }

    private static void logDifferences(KeysHash first, Member peer, KeysHash theirs, KeysHash second) {
        String id = Member.hex(peer.id());
        if (theirs.current() > second.current()) {
            LOG.atWarn()
                    .addKeyValue("leader-revision", second.current())
                    .addKeyValue("follower-revision", theirs.current())
                    .addKeyValue("follower-peer-id", id)
                    .log("revision from follower must be less than or equal to leader's");
        }
        if (theirs.compacted() > second.compacted()) {
            LOG.atWarn()
                    .addKeyValue("leader-compact-revision", second.compacted())
                    .addKeyValue("follower-compact-revision", theirs.compacted())
                    .addKeyValue("follower-peer-id", id)
                    .log("compact revision from follower must be less than or equal to leader's");
        }
        if (theirs.compacted() == first.compacted() && theirs.hash() != first.hash()) {
            LOG.atWarn()
                    .addKeyValue("leader-compact-revision", second.compacted())
                    .addKeyValue("leader-hash", Integer.toUnsignedLong(first.hash()))
                    .addKeyValue("follower-compact-revision", theirs.compacted())
                    .addKeyValue("follower-hash", Integer.toUnsignedLong(theirs.hash()))
                    .addKeyValue("follower-peer-id", id)
                    .log("same compact revision then hashes must match");
        }
    }

    /** The result of a comparison. */
    sealed interface Verdict {

        /** The hashes match. */
        record Consistent() implements Verdict {}

        /** Too few hashes could be compared, and those match. An older compaction may be conclusive. */
        record Unclear() implements Verdict {}

        /** These members differ from the majority. Without a majority, id 0 denotes an unidentified member. */
        record Damaged(List<Long> members) implements Verdict {
            static final Damaged UNIDENTIFIED = new Damaged(List.of(0L));
        }
    }

    Verdict ofCompaction(KeysHash own, List<PeerHash> peers) {
        Tally tally = new Tally(own.hash());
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
                tally.add(peer.peer(), theirs.hash());
            }
        }
        if (tally.groups.size() > 1) {
            logMismatch(own, tally);
            return tally.verdict();
        }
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

    private void logMismatch(KeysHash own, Tally tally) {
        Long right = tally.majority();
        if (right == null) {
            LOG.atError()
                    .addKeyValue("leader-id", Member.hex(self))
                    .addKeyValue("leader-revision", own.revision())
                    .addKeyValue("leader-compact-revision", own.compacted())
                    .addKeyValue("leader-hash", Integer.toUnsignedLong(own.hash()))
                    .log("Detected compaction hash mismatch but cannot identify the corrupted members, "
                            + "so intentionally set the memberID as 0");
        }
        tally.groups.forEach((hash, members) -> {
            if (hash.equals(right)) return;
            LOG.atError()
                    .addKeyValue("leader-id", Member.hex(self))
                    .addKeyValue("leader-revision", own.revision())
                    .addKeyValue("leader-compact-revision", own.compacted())
                    .addKeyValue("leader-hash", Integer.toUnsignedLong(own.hash()))
                    .addKeyValue("peer-hash", Integer.toUnsignedLong(hash.intValue()))
                    .addKeyValue(
                            "peer-ids",
                            String.join(",", members.stream().map(Member::hex).toList()))
                    .addKeyValue("quorum-exist", right != null)
                    .log("Detected compaction hash mismatch");
        });
    }

    /** The members that could be compared, grouped by hash. Only a majority of all voters is right. */
    private final class Tally {
        /** In place of a hash, for members that have what the leader cannot have missed. No hash is this large. */
        static final long AHEAD = Long.MAX_VALUE;

        final Map<Long, List<Long>> groups = new TreeMap<>();

        Tally(int own) {
            groups.put((long) own, new ArrayList<>(List.of(self)));
        }

        void add(Member peer, long hash) {
            groups.computeIfAbsent(hash, unused -> new ArrayList<>()).add(peer.id());
        }

        @Nullable
        Long majority() {
            for (Map.Entry<Long, List<Long>> group : groups.entrySet()) {
                if (group.getValue().stream().filter(voters::contains).count() > voters.size() / 2) {
                    return group.getKey();
                }
            }
            return null;
        }

        Verdict verdict() {
            Long right = majority();
            if (groups.size() == 1) return right == null ? new Verdict.Unclear() : new Verdict.Consistent();
            if (right == null) return Verdict.Damaged.UNIDENTIFIED;
            List<Long> damaged = new ArrayList<>();
            groups.forEach((hash, members) -> {
                if (!hash.equals(right)) damaged.addAll(members);
            });
            return new Verdict.Damaged(List.copyOf(damaged));
        }
    }
}
