package io.binnacle.member.safety.hashes;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.member.replication.cluster.Reply;
import io.binnacle.member.safety.hashes.HashVerdict.Kind;
import io.binnacle.member.safety.hashes.PeerHash.Source;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.Refusal;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A corrupted member is detected, and no member is suspected when the hashes are inconclusive. */
class HashVoteTest {

    private static final KeysHash OWN = new KeysHash(10, 77, 5, 10);

    private static final List<Member> VOTERS = List.of(member(1), member(2), member(3));

    private static Member member(long id) {
        return new Member(id, List.of(), false, "m" + id, List.of());
    }

    private static PeerHash peer(long id, Reply<KeysHash> reply) {
        return new PeerHash(member(id), reply, Source.ETCD);
    }

    private static PeerHash peer(long id, long current, int hash, long compacted) {
        return peer(id, new Reply.Got<>(new KeysHash(current, hash, compacted, 10)));
    }

    private static PeerHash silent(long id) {
        return peer(id, new Reply.Unreachable<>("connection refused"));
    }

    private static HashVerdict plain(PeerHash... peers) {
        return new HashVote(VOTERS, List.of(peers)).judge(new HashVote.Own(1, OWN));
    }

    private static List<Long> ofKeys(List<PeerHash> peers, KeysHash second) {
        return new HashVote(VOTERS, peers).blamed(1, OWN, second);
    }

    /**
     * One word for each member, this one first. Its letter is the hash, or - for no answer. Then: e for etcd, s for
     * second-hand, l for a learner, c for an older compaction.
     */
    @ParameterizedTest
    @CsvSource({
        "A A A, CONFIRMED",
        "A A B, IN_MAJORITY",
        "A A -, IN_MAJORITY",
        "A - -, UNCLEAR",
        "A B B, OUTVOTED",
        "A B Be, OUTVOTED",
        "A B Bs, DISPUTED",
        "As A B, DISPUTED",
        "As As A, CONFIRMED",
        "A B C, DISPUTED",
        "A B -, DISPUTED",
        "A B, DISPUTED",
        "A B - Bl, DISPUTED",
        "A B B - -, DISPUTED",
        "A A B B B, OUTVOTED",
        "Al B, DISPUTED",
        "Al B B -, OUTVOTED",
        "A Bc Bc, OUTVOTED",
        "A Bec Bec, UNCLEAR"
    })
    void onlyAMajorityOfAllVotersDecides(String cluster, Kind expected) {
        List<Member> members = new ArrayList<>();
        List<PeerHash> peers = new ArrayList<>();
        String[] words = cluster.split(" ", -1);
        for (int id = 0; id < words.length; id++) {
            String word = words[id];
            members.add(new Member(id, List.of(), word.contains("l"), "", List.of()));
            Source source =
                    word.contains("e") ? Source.ETCD : word.contains("s") ? Source.SECOND_HAND : Source.BINNACLE;
            KeysHash keys = new KeysHash(9, word.charAt(0), word.contains("c") ? 3 : 5, 9);
            if (id > 0 && !word.equals("-")) peers.add(new PeerHash(members.getLast(), new Reply.Got<>(keys), source));
        }
        var own = new HashVote.Own(0, new KeysHash(9, 'A', 5, 9), words[0].contains("s"), 9, 5);

        assertThat(new HashVote(members, peers).judge(own).kind()).isEqualTo(expected);
    }

    /** Nobody else could ever confirm these members, so one that was fenced would stay so for good. */
    @ParameterizedTest
    @CsvSource({"As A, IN_MAJORITY", "A As, IN_MAJORITY", "As, IN_MAJORITY", "As -, UNCLEAR", "As A -, UNCLEAR"})
    void copiesCountWhereAllVotersAgree(String cluster, Kind expected) {
        onlyAMajorityOfAllVotersDecides(cluster, expected);
    }

    @Test
    void etcdMembersAloneOutvoteNobody() {
        onlyAMajorityOfAllVotersDecides("A Be Be", Kind.DISPUTED);
    }

    @Test
    void atTheStartOnlyAnotherHashWithTheSameCompactionCounts() {
        assertThat(plain(peer(2, 12, 77, 5), silent(3)).isSound()).isTrue();
        assertThat(plain(peer(2, 12, 78, 6)).kind()).isEqualTo(Kind.UNCLEAR);
        assertThat(plain(peer(2, new Reply.Refused<>(Refusal.FUTURE_REVISION))).kind())
                .isEqualTo(Kind.UNCLEAR);
        assertThat(plain(peer(2, 12, 77, 5), peer(3, 12, 78, 5)).blamed()).containsExactly(3L);
        assertThat(plain(peer(2, 12, 78, 5), peer(3, 12, 78, 5)).blamed()).containsExactly(1L);
        assertThat(plain(peer(2, 12, 78, 5), silent(3)).blamed()).containsExactly(0L);
    }

    @Test
    void theRegularLookBlamesWhomTheMajorityOutvotesEvenTheLeader() {
        assertThat(ofKeys(List.of(peer(2, 10, 77, 5), peer(3, 9, 77, 5)), OWN)).isEmpty();
        assertThat(ofKeys(List.of(peer(2, 10, 77, 5), peer(3, 10, 78, 5)), OWN)).containsExactly(3L);
        assertThat(ofKeys(List.of(peer(2, 10, 78, 5), peer(3, 10, 78, 5)), OWN)).containsExactly(1L);
        assertThat(ofKeys(List.of(peer(2, 10, 78, 5), silent(3)), OWN)).containsExactly(0L);
        assertThat(ofKeys(List.of(peer(2, 10, 78, 4), silent(3)), OWN)).isEmpty();
    }

    @Test
    void aLearnersHashDecidesNothing() {
        assertThat(ofKeys(List.of(peer(2, 10, 78, 5), silent(3), peer(4, 10, 77, 5)), OWN))
                .containsExactly(0L);
        assertThat(ofKeys(List.of(peer(2, 10, 77, 5), silent(3), peer(4, 10, 78, 5)), OWN))
                .containsExactly(4L);
    }

    @Test
    void nobodyMayBeAheadOfASureLeader() {
        PeerHash sound = peer(3, 10, 77, 5);
        assertThat(ofKeys(List.of(peer(2, 11, 77, 5), sound), OWN)).containsExactly(2L);
        assertThat(ofKeys(List.of(peer(2, 11, 77, 5), sound), new KeysHash(11, 99, 5, 11)))
                .isEmpty();
        assertThat(ofKeys(List.of(peer(2, 10, 77, 6), sound), OWN)).containsExactly(2L);
        assertThat(ofKeys(List.of(peer(2, 11, 77, 5), peer(3, 11, 77, 5)), OWN)).containsExactly(1L);
    }

    @Test
    void aLeaderWhoseOwnHashesDifferAccusesItself() {
        assertThat(ofKeys(List.of(peer(2, 10, 77, 5)), new KeysHash(10, 78, 5, 10)))
                .containsExactly(1L);
    }
}
