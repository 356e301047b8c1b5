package io.binnacle.member.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.member.apply.Member;
import io.binnacle.member.apply.Refusal;
import io.binnacle.member.cluster.HashComparison.Verdict;
import io.binnacle.member.cluster.HashSurvey.PeerHash;
import io.binnacle.member.cluster.OtherMembers.KeysHash;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A corrupted member is detected, and no member is suspected when the hashes are inconclusive. */
class HashComparisonTest {

    private static final KeysHash OWN = new KeysHash(10, 77, 5, 10);

    private final HashComparison comparison = new HashComparison(1, Set.of(1L, 2L, 3L));

    private static PeerHash peer(long id, Reply<KeysHash> reply) {
        return new PeerHash(new Member(id, List.of("http://127.0.0.1:" + id), false, "m" + id, List.of()), reply);
    }

    private static PeerHash peer(long id, long current, int hash, long compacted) {
        return peer(id, new Reply.Got<>(new KeysHash(current, hash, compacted, 10)));
    }

    private static PeerHash silent(long id) {
        return peer(id, new Reply.Unreachable<>("connection refused"));
    }

    private static Verdict damaged(long member) {
        return new Verdict.Damaged(List.of(member));
    }

    @Test
    void atTheStartOnlyAnotherHashWithTheSameCompactionCounts() {
        assertThat(comparison.atStart(OWN, List.of(peer(2, 12, 77, 5), silent(3))))
                .isEqualTo(new Verdict.Consistent());
        assertThat(comparison.atStart(OWN, List.of(peer(2, 12, 78, 6)))).isEqualTo(new Verdict.Unclear());
        assertThat(comparison.atStart(OWN, List.of(peer(2, new Reply.Refused<>(Refusal.FUTURE_REVISION)))))
                .isEqualTo(new Verdict.Unclear());
        assertThat(comparison.atStart(OWN, List.of(peer(2, 12, 77, 5), peer(3, 12, 78, 5))))
                .isEqualTo(damaged(3));
        assertThat(comparison.atStart(OWN, List.of(peer(2, 12, 78, 5), peer(3, 12, 78, 5))))
                .isEqualTo(damaged(1));
        assertThat(comparison.atStart(OWN, List.of(peer(2, 12, 78, 5), silent(3))))
                .isEqualTo(damaged(0));
    }

    @Test
    void theRegularLookBlamesWhomTheMajorityOutvotesEvenTheLeader() {
        assertThat(comparison.ofKeys(OWN, List.of(peer(2, 10, 77, 5), peer(3, 9, 77, 5)), OWN))
                .isEqualTo(new Verdict.Consistent());
        assertThat(comparison.ofKeys(OWN, List.of(peer(2, 10, 77, 5), peer(3, 10, 78, 5)), OWN))
                .isEqualTo(damaged(3));
        assertThat(comparison.ofKeys(OWN, List.of(peer(2, 10, 78, 5), peer(3, 10, 78, 5)), OWN))
                .isEqualTo(damaged(1));
        assertThat(comparison.ofKeys(OWN, List.of(peer(2, 10, 78, 5), silent(3)), OWN))
                .isEqualTo(damaged(0));
        assertThat(comparison.ofKeys(OWN, List.of(peer(2, 10, 78, 4), silent(3)), OWN))
                .isEqualTo(new Verdict.Unclear());
    }

    @Test
    void aLearnersHashDecidesNothing() {
        assertThat(comparison.ofKeys(OWN, List.of(peer(2, 10, 78, 5), silent(3), peer(4, 10, 77, 5)), OWN))
                .isEqualTo(damaged(0));
        assertThat(comparison.ofKeys(OWN, List.of(peer(2, 10, 77, 5), silent(3), peer(4, 10, 78, 5)), OWN))
                .isEqualTo(damaged(4));
    }

    @Test
    void nobodyMayBeAheadOfASureLeader() {
        PeerHash sound = peer(3, 10, 77, 5);
        assertThat(comparison.ofKeys(OWN, List.of(peer(2, 11, 77, 5), sound), OWN))
                .isEqualTo(damaged(2));
        assertThat(comparison.ofKeys(OWN, List.of(peer(2, 11, 77, 5), sound), new KeysHash(11, 99, 5, 11)))
                .isEqualTo(new Verdict.Consistent());
        assertThat(comparison.ofKeys(OWN, List.of(peer(2, 10, 77, 6), sound), OWN))
                .isEqualTo(damaged(2));
        assertThat(comparison.ofKeys(OWN, List.of(peer(2, 11, 77, 5), peer(3, 11, 77, 5)), OWN))
                .isEqualTo(damaged(1));
    }

    @Test
    void aLeaderWhoseOwnHashesDifferAccusesItself() {
        assertThat(comparison.ofKeys(OWN, List.of(peer(2, 10, 77, 5)), new KeysHash(10, 78, 5, 10)))
                .isEqualTo(damaged(1));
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
