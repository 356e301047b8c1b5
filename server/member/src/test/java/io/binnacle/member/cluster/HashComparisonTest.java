package io.binnacle.member.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.member.apply.Member;
import io.binnacle.member.apply.Refusal;
import io.binnacle.member.cluster.HashComparison.Verdict;
import io.binnacle.member.cluster.HashSurvey.PeerHash;
import io.binnacle.member.cluster.OtherMembers.KeysHash;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A corrupted member is detected, and no member is suspected when the hashes are inconclusive. */
class HashComparisonTest {

    private static final KeysHash OWN = new KeysHash(10, 77, 5, 10);

    private final HashComparison comparison = new HashComparison(1);

    private static PeerHash peer(long id, Reply<KeysHash> reply) {
        return new PeerHash(new Member(id, List.of("http://127.0.0.1:" + id), false, "m" + id, List.of()), reply);
    }

    private static PeerHash peer(long id, long current, int hash, long compacted) {
        return peer(id, new Reply.Got<>(new KeysHash(current, hash, compacted, 10)));
    }

    private static PeerHash silent(long id) {
        return peer(id, new Reply.Unreachable<>("connection refused"));
    }

    @Test
    void atTheStartOnlyAnotherHashWithTheSameCompactionCounts() {
        assertThat(comparison.differsAtStart(OWN, List.of(peer(2, 12, 77, 5), silent(3))))
                .isFalse();
        assertThat(comparison.differsAtStart(OWN, List.of(peer(2, 12, 78, 6)))).isFalse();
        assertThat(comparison.differsAtStart(OWN, List.of(peer(2, new Reply.Refused<>(Refusal.FUTURE_REVISION)))))
                .isFalse();
        assertThat(comparison.differsAtStart(OWN, List.of(peer(2, 12, 77, 5), peer(3, 12, 78, 5))))
                .isTrue();
    }

    @Test
    void theRegularLookFindsTheFirstDamagedMember() {
        assertThat(comparison.damagedPeer(OWN, List.of(peer(2, 10, 77, 5), peer(3, 9, 77, 5)), OWN))
                .isNull();
        assertThat(comparison.damagedPeer(
                        OWN, List.of(peer(2, 10, 77, 5), peer(3, 10, 78, 5), peer(4, 10, 79, 5)), OWN))
                .isEqualTo(3);
        assertThat(comparison.damagedPeer(OWN, List.of(peer(2, 10, 78, 4)), OWN))
                .isNull();
        assertThat(comparison.damagedPeer(OWN, List.of(silent(2)), OWN)).isNull();
    }

    @Test
    void nobodyMayBeAheadOfASureLeader() {
        assertThat(comparison.damagedPeer(OWN, List.of(peer(2, 11, 77, 5)), OWN))
                .isEqualTo(2);
        assertThat(comparison.damagedPeer(OWN, List.of(peer(2, 11, 77, 5)), new KeysHash(11, 99, 5, 11)))
                .isNull();
        assertThat(comparison.damagedPeer(OWN, List.of(peer(2, 10, 77, 6)), OWN))
                .isEqualTo(2);
    }

    @Test
    void aLeaderWhoseOwnHashesDifferAccusesItself() {
        assertThat(comparison.damagedPeer(OWN, List.of(peer(2, 10, 77, 5)), new KeysHash(10, 78, 5, 10)))
                .isEqualTo(1);
    }

    @Test
    void aCompactionHashedAlikeByAllIsSettled() {
        assertThat(comparison.ofCompaction(OWN, List.of(peer(2, 10, 77, 5), peer(3, 10, 77, 5))))
                .isEqualTo(new Verdict.Consistent());
    }

    @Test
    void aMemberThatCannotBeComparedLeavesItUnclear() {
        assertThat(comparison.ofCompaction(OWN, List.of(peer(2, 10, 77, 5), silent(3))))
                .isEqualTo(new Verdict.Unclear());
        assertThat(comparison.ofCompaction(OWN, List.of(peer(2, 10, 77, 5), peer(3, 10, 77, 4))))
                .isEqualTo(new Verdict.Unclear());
    }

    @Test
    void whatAMajorityHasIsRight() {
        assertThat(comparison.ofCompaction(OWN, List.of(peer(2, 10, 77, 5), peer(3, 10, 78, 5))))
                .isEqualTo(new Verdict.Damaged(List.of(3L)));
        assertThat(comparison.ofCompaction(OWN, List.of(peer(2, 10, 78, 5), peer(3, 10, 78, 5))))
                .isEqualTo(new Verdict.Damaged(List.of(1L)));
    }

    @Test
    void withoutAMajorityTheAlarmNamesNobody() {
        assertThat(comparison.ofCompaction(OWN, List.of(peer(2, 10, 78, 5))))
                .isEqualTo(new Verdict.Damaged(List.of(0L)));
        assertThat(comparison.ofCompaction(OWN, List.of(peer(2, 10, 78, 5), silent(3))))
                .isEqualTo(new Verdict.Damaged(List.of(0L)));
    }
}
