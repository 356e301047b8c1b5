package io.binnacle.member.safety.hashes;

import io.binnacle.member.replication.cluster.Reply;
import io.binnacle.member.safety.hashes.HashVerdict.Kind;
import io.binnacle.member.state.commands.Member;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * Counts the hashes of users, roles, leases and members, by the rules of {@link HashVote}. etcd and earlier releases
 * give none and so abstain. This vote can thus only speak against a member, and never holds up the one on its keys.
 */
public record RecordsVote(List<Member> members, List<PeerHash> peers) {

    /** What the peers say of this member's hash. */
    public HashVerdict judge(long self, OptionalInt own, boolean secondHand) {
        if (own.isEmpty()) return HashVerdict.NONE;
        return vote(peers).judge(new HashVote.Own(self, ballot(own.getAsInt()), secondHand, 0, 0));
    }

    /**
     * Whether a donor's records may replace this member's: no other peer contradicts them, or a majority has them. The
     * member's own hash counts only in favour, since it is under suspicion.
     */
    public boolean trusts(PeerHash donor, long self, OptionalInt own) {
        if (donor.records().isEmpty()
                || peers.stream()
                        .allMatch(peer ->
                                peer.records().isEmpty() || peer.records().equals(donor.records()))) {
            return true;
        }
        Stream<PeerHash> itself = members.stream()
                .filter(each -> each.id() == self)
                .map(each -> new PeerHash(each, donor.reply(), PeerHash.Source.BINNACLE, own));
        return vote(Stream.concat(peers.stream(), itself).toList())
                .confirms(ballot(donor.records().getAsInt()));
    }

    /**
     * The verdict on the whole of a member. A mere dispute about records keeps a suspect member fenced. For any other,
     * it is only reported, since a dispute has etcd members hash their keys, which could not settle it.
     */
    public static HashVerdict combine(HashVerdict keys, HashVerdict records, boolean suspect) {
        if (records.dissenters().isEmpty() || keys.kind() == Kind.OUTVOTED) return keys;
        Kind kind = keys.kind();
        if (records.kind() == Kind.OUTVOTED || (suspect && !records.isSound())) {
            kind = records.kind();
        } else if (kind == Kind.CONFIRMED && records.kind() != Kind.CONFIRMED) {
            kind = Kind.IN_MAJORITY; // so that a leader's copy stays second-hand
        }
        List<Long> dissenters = Stream.concat(keys.dissenters().stream(), records.dissenters().stream())
                .distinct()
                .toList();
        return new HashVerdict(kind, keys.revision(), dissenters, keys.blamed());
    }

    private HashVote vote(List<PeerHash> answers) {
        return new HashVote(
                members,
                answers.stream()
                        .filter(each -> each.records().isPresent())
                        .map(each -> new PeerHash(
                                each.peer(),
                                new Reply.Got<>(ballot(each.records().getAsInt())),
                                each.source()))
                        .toList());
    }

    /** All hashes are of one entry, so each can be compared with every other. */
    private static KeysHash ballot(int hash) {
        return new KeysHash(0, hash, 0, 0);
    }
}
