package io.binnacle.member.safety.hashes;

import io.binnacle.member.safety.hashes.HashVerdict.Kind;
import io.binnacle.member.safety.hashes.PeerHash.Source;
import io.binnacle.member.state.commands.Member;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whose keys are right, by counting each voter's hash of its keys as one vote. Only a majority of all voters is
 * right, and it does not matter who leads. A database is second-hand if it came in a leader's snapshot and no majority
 * has confirmed it yet. It may share that leader's damage, so its hash cannot outvote a member.
 */
public record HashVote(List<Member> members, List<PeerHash> peers) {

    /** In place of a hash, for peers that have applied the same entries and come to a later or an earlier revision. */
    private static final long AHEAD = Long.MAX_VALUE;

    private static final long BEHIND = Long.MIN_VALUE;

    /**
     * This member's side of a comparison.
     *
     * @param keys its hash, of a state from before the peers were asked
     * @param laterRevision its revision once it had caught up after their answers
     * @param laterCompacted its compact revision then
     */
    public record Own(long id, KeysHash keys, boolean secondHand, long laterRevision, long laterCompacted) {
        /** For a member that has not caught up after the answers, so that any peer may be ahead of it. */
        Own(long id, KeysHash keys) {
            this(id, keys, false, Long.MAX_VALUE, Long.MAX_VALUE);
        }
    }

    public HashVerdict judge(Own own) {
        Map<Long, List<PeerHash>> sides = new TreeMap<>();
        for (PeerHash peer : peers) {
            Long side = side(own, peer);
            if (side != null)
                sides.computeIfAbsent(side, unused -> new ArrayList<>()).add(peer);
        }
        List<PeerHash> allies = sides.getOrDefault((long) own.keys().hash(), List.of());
        sides.remove((long) own.keys().hash());
        List<Long> dissenters = ids(sides.values().stream().flatMap(List::stream));
        int ownVote = isVoter(own.id()) && !own.secondHand() ? 1 : 0;

        Kind kind;
        if (isMajority(votes(allies, any -> true))) {
            kind = Kind.CONFIRMED;
        } else if (isMajority(votes(allies, HashVote::isFirstHand) + ownVote)) {
            kind = Kind.IN_MAJORITY;
        } else if (dissenters.isEmpty() && isVoter(own.id()) && votes(allies, any -> true) + 1 == voters()) {
            // All voters agree, so copies count: among one or two voters, no other majority could ever confirm them.
            kind = Kind.IN_MAJORITY;
        } else if (sides.values().stream().anyMatch(this::outvotes)) {
            kind = Kind.OUTVOTED;
        } else {
            kind = dissenters.isEmpty() ? Kind.UNCLEAR : Kind.DISPUTED;
        }
        boolean opposed = kind == Kind.OUTVOTED || kind == Kind.DISPUTED;
        return new HashVerdict(
                kind, own.keys().revision(), dissenters, opposed ? minority(own, sides.values()) : dissenters);
    }

    /**
     * The members that etcd's periodic check blames. The leader has hashed its keys twice: before it asked its peers,
     * and after their answers and a linearizable read.
     */
    List<Long> blamed(long self, KeysHash first, KeysHash second) {
        if (first.contradicts(second)) return List.of(self);
        return judge(new Own(self, first, false, second.current(), second.compacted()))
                .blamed();
    }

    /** This member and all others that differ from the opposing side which has a majority. */
    private List<Long> minority(Own own, Collection<List<PeerHash>> opposing) {
        for (List<PeerHash> side : opposing) {
            if (!isMajority(votes(side, any -> true))) continue;
            List<Long> minority = new ArrayList<>(List.of(own.id()));
            minority.addAll(ids(peers.stream().filter(peer -> side(own, peer) != null && !side.contains(peer))));
            return minority;
        }
        return HashVerdict.UNIDENTIFIED;
    }

    private static List<Long> ids(Stream<PeerHash> answers) {
        return answers.map(answer -> answer.peer().id()).toList();
    }

    /** Whether the predicate selects any other voters, and all of them have this member's keys. */
    public boolean allAgree(Own own, Predicate<Member> which) {
        long wanted = members.stream()
                .filter(each -> !each.learner() && each.id() != own.id() && which.test(each))
                .count();
        return wanted > 0 && votes(peers, peer -> peer.matches(own.keys())) >= wanted;
    }

    /** Groups peers that agree: by hash, or as {@link #AHEAD} or {@link #BEHIND}. Null if nothing can be compared. */
    private static @Nullable Long side(Own own, PeerHash peer) {
        KeysHash theirs = peer.keys();
        if (theirs == null) return null;
        KeysHash ours = own.keys();
        if (theirs.current() > own.laterRevision() || theirs.compacted() > own.laterCompacted()) return AHEAD;
        boolean lags = theirs.current() < ours.revision() || theirs.compacted() < ours.compacted();
        if (lags && peer.source() != Source.ETCD) return BEHIND;
        return theirs.isComparable(ours) ? Long.valueOf(theirs.hash()) : null;
    }

    /**
     * Whether these peers prove this member wrong. It takes two voters, even against a learner. One must run Binnacle,
     * since a difference from etcd members alone may lie in the programs and not in the data.
     */
    private boolean outvotes(List<PeerHash> side) {
        long votes = votes(side, HashVote::isFirstHand);
        return isMajority(votes) && votes > 1 && side.stream().anyMatch(peer -> peer.source() == Source.BINNACLE);
    }

    /** Whether a majority, of which this member is no part, has the keys that a hash describes. */
    public boolean confirms(KeysHash keys) {
        return isMajority(votes(peers, peer -> peer.matches(keys)));
    }

    private static boolean isFirstHand(PeerHash peer) {
        return peer.source() != Source.SECOND_HAND;
    }

    private long votes(List<PeerHash> side, Predicate<PeerHash> counts) {
        return side.stream()
                .filter(peer -> isVoter(peer.peer().id()) && counts.test(peer))
                .count();
    }

    private boolean isVoter(long id) {
        return members.stream().anyMatch(each -> each.id() == id && !each.learner());
    }

    private boolean isMajority(long votes) {
        return votes > voters() / 2;
    }

    private long voters() {
        return members.stream().filter(each -> !each.learner()).count();
    }
}
