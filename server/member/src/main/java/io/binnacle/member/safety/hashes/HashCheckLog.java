package io.binnacle.member.safety.hashes;

import io.binnacle.member.replication.cluster.Reply;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/** The lines that etcd logs in its hash checks, which operators' alerts may look for. */
record HashCheckLog(long self) {
    private static final Logger LOG = LoggerFactory.getLogger(HashCheckLog.class);

    private void failures(KeysHash own, List<PeerHash> peers) {
        for (PeerHash peer : peers) {
            String why = switch (peer.reply()) {
                case Reply.Got<KeysHash> unused -> "";
                case Reply.Refused(var refusal) -> refusal.toString();
                case Reply.Unreachable(String text) -> text;
            };
            if (why.isEmpty()) continue;
            LOG.atWarn()
                    .addKeyValue("local-member-id", Member.hex(self))
                    .addKeyValue("requested-revision", own.revision())
                    .addKeyValue("remote-peer-endpoint", peer.peer().peerUrls())
                    .addKeyValue("error", why)
                    .log("failed hash kv request");
        }
    }

    void atStart(KeysHash own, List<PeerHash> peers) {
        failures(own, peers);
        for (PeerHash peer : peers) {
            if (peer.reply() instanceof Reply.Got(KeysHash theirs) && theirs.hash() != own.hash()) {
                String what = theirs.isComparable(own) ? "hash" : "compact revision";
                log(own, peer.peer(), theirs, "found different " + what + " values from remote peer");
            } else if (peer.reply() instanceof Reply.Refused(Refusal why)) {
                String from =
                        why == Refusal.FUTURE_REVISION ? "slow remote peer" : "remote peer; local member is behind";
                log(own, peer.peer(), null, "cannot fetch hash from " + from);
            }
        }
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

    private static void logOwnMismatch(KeysHash first, KeysHash second) {
        LOG.atWarn()
                .addKeyValue("revision-1", first.revision())
                .addKeyValue("compact-revision-1", first.compacted())
                .addKeyValue("hash-1", Integer.toUnsignedLong(first.hash()))
                .addKeyValue("revision-2", second.revision())
                .addKeyValue("compact-revision-2", second.compacted())
                .addKeyValue("hash-2", Integer.toUnsignedLong(second.hash()))
                .log("found hash mismatch");
    }

    void ofKeys(KeysHash first, List<PeerHash> peers, KeysHash second) {
        failures(first, peers);
        if (first.contradicts(second)) logOwnMismatch(first, second);
        int checked = 0;
        for (PeerHash peer : peers) {
            if (!(peer.reply() instanceof Reply.Got(KeysHash theirs))) continue;
            checked++;
            logDifferences(first, peer.peer(), theirs, second);
        }
        LOG.atInfo().addKeyValue("number-of-peers-checked", checked).log("finished peer corruption check");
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
        if (theirs.contradicts(first)) {
            LOG.atWarn()
                    .addKeyValue("leader-compact-revision", second.compacted())
                    .addKeyValue("leader-hash", Integer.toUnsignedLong(first.hash()))
                    .addKeyValue("follower-compact-revision", theirs.compacted())
                    .addKeyValue("follower-hash", Integer.toUnsignedLong(theirs.hash()))
                    .addKeyValue("follower-peer-id", id)
                    .log("same compact revision then hashes must match");
        }
    }

    void ofCompaction(KeysHash own, List<PeerHash> peers, List<Long> blamed) {
        failures(own, peers);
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
            }
        }
        if (!blamed.isEmpty()) {
            logMismatch(own, peers, blamed);
            return;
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
    }

    private void logSkipped(int peers, Member peer, String reason) {
        LOG.atWarn()
                .addKeyValue("number-of-peers", peers)
                .addKeyValue("leader-id", Member.hex(self))
                .addKeyValue("peer-id", Member.hex(peer.id()))
                .addKeyValue("reason", reason)
                .log("Skipped peer's hash");
    }

    private void logMismatch(KeysHash own, List<PeerHash> peers, List<Long> blamed) {
        boolean identified = !blamed.equals(HashVerdict.UNIDENTIFIED);
        if (!identified) {
            mismatch(own)
                    .log("Detected compaction hash mismatch but cannot identify the corrupted members, "
                            + "so intentionally set the memberID as 0");
        }
        Map<Integer, List<Long>> groups = new TreeMap<>(Map.of(own.hash(), new ArrayList<>(List.of(self))));
        for (PeerHash peer : peers) {
            if (!(peer.reply() instanceof Reply.Got(KeysHash theirs)) || !theirs.isComparable(own)) continue;
            groups.computeIfAbsent(theirs.hash(), unused -> new ArrayList<>())
                    .add(peer.peer().id());
        }
        groups.forEach((hash, members) -> {
            if (identified && !blamed.containsAll(members)) return;
            mismatch(own)
                    .addKeyValue("peer-hash", Integer.toUnsignedLong(hash))
                    .addKeyValue(
                            "peer-ids",
                            String.join(",", members.stream().map(Member::hex).toList()))
                    .addKeyValue("quorum-exist", identified)
                    .log("Detected compaction hash mismatch");
        });
    }

    private LoggingEventBuilder mismatch(KeysHash own) {
        return LOG.atError()
                .addKeyValue("leader-id", Member.hex(self))
                .addKeyValue("leader-revision", own.revision())
                .addKeyValue("leader-compact-revision", own.compacted())
                .addKeyValue("leader-hash", Integer.toUnsignedLong(own.hash()));
    }
}
