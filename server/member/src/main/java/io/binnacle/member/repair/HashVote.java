package io.binnacle.member.repair;

import io.binnacle.member.apply.Member;
import io.binnacle.member.cluster.OtherMembers.KeysHash;
import io.binnacle.member.repair.Finding.Kind;
import io.binnacle.member.repair.PeerHash.Source;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Counts hashes. Only a majority of all voters is right, and it does not matter who leads. */
record HashVote(List<Member> members, List<PeerHash> peers) {

    /** In place of a hash, for peers that have applied the same entries and come to a later or an earlier revision. */
    private static final long AHEAD = Long.MAX_VALUE;

    private static final long BEHIND = Long.MIN_VALUE;

    /**
     * This member's side of a comparison.
     *
     * @param keys its hash, taken before the peers were asked
     * @param laterRevision its revision once it had caught up after their answers
     * @param laterCompacted its compact revision then
     */
    record Own(long id, KeysHash keys, boolean secondHand, long laterRevision, long laterCompacted) {}

    /** Judges this member. */
    Finding judge(Own own) {
        Map<Long, List<PeerHash>> sides = new TreeMap<>();
        for (PeerHash peer : peers) {
            Long side = side(own, peer);
            if (side != null)
                sides.computeIfAbsent(side, unused -> new ArrayList<>()).add(peer);
        }
        List<PeerHash> allies = sides.getOrDefault((long) own.keys().hash(), List.of());
        sides.remove((long) own.keys().hash());
        List<Long> dissenters = sides.values().stream()
                .flatMap(List::stream)
                .map(PeerHash::peer)
                .toList();
        int ownVote = isVoter(own.id()) && !own.secondHand() ? 1 : 0;

        Kind kind;
        if (isMajority(votes(allies, any -> true))) {
            kind = Kind.CONFIRMED;
        } else if (isMajority(votes(allies, HashVote::isFirstHand) + ownVote)) {
            kind = Kind.IN_MAJORITY;
        } else if (sides.values().stream().anyMatch(this::outvotes)) {
            kind = Kind.OUTVOTED;
        } else {
            kind = dissenters.isEmpty() ? Kind.UNCLEAR : Kind.DISPUTED;
        }
        return new Finding(kind, own.keys().revision(), dissenters);
    }

    /** Whether there are such voters, and each has this member's keys. */
    boolean allAgree(Own own, Predicate<Member> which) {
        long wanted = members.stream()
                .filter(each -> !each.learner() && each.id() != own.id() && which.test(each))
                .count();
        return wanted > 0 && votes(peers, peer -> isSame(peer.keys(), own.keys())) >= wanted;
    }

    /** Peers on one side agree with each other. Null if the peer's answer cannot be compared. */
    private static @Nullable Long side(Own own, PeerHash peer) {
        KeysHash theirs = peer.keys();
        KeysHash ours = own.keys();
        if (theirs.current() > own.laterRevision() || theirs.compacted() > own.laterCompacted()) return AHEAD;
        boolean lags = theirs.current() < ours.revision() || theirs.compacted() < ours.compacted();
        if (lags && peer.source() != Source.ETCD) return BEHIND;
        if (theirs.revision() != ours.revision() || theirs.compacted() != ours.compacted()) return null;
        return (long) theirs.hash();
    }

    /**
     * One word against another decides nothing, even if only one of the two has a vote. And if only etcd members
     * differ, the programs may be the cause.
     */
    private boolean outvotes(List<PeerHash> side) {
        long votes = votes(side, HashVote::isFirstHand);
        return isMajority(votes) && votes > 1 && side.stream().anyMatch(peer -> peer.source() == Source.BINNACLE);
    }

    /** Whether a majority, of which this member is no part, has the keys that a hash describes. */
    boolean confirms(KeysHash keys) {
        return isMajority(votes(peers, peer -> isSame(peer.keys(), keys)));
    }

    static boolean isSame(KeysHash one, KeysHash other) {
        return one.hash() == other.hash() && one.revision() == other.revision() && one.compacted() == other.compacted();
    }

    private static boolean isFirstHand(PeerHash peer) {
        return peer.source() != Source.SECOND_HAND;
    }

    private long votes(List<PeerHash> side, Predicate<PeerHash> counts) {
        return side.stream()
                .filter(peer -> isVoter(peer.peer()) && counts.test(peer))
                .count();
    }

    private boolean isVoter(long id) {
        return members.stream().anyMatch(each -> each.id() == id && !each.learner());
    }

    private boolean isMajority(long votes) {
        return votes > members.stream().filter(each -> !each.learner()).count() / 2;
    }
}
