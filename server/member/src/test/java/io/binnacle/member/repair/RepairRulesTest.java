package io.binnacle.member.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.member.apply.Member;
import io.binnacle.member.autopilot.Action;
import io.binnacle.member.cluster.OtherMembers.KeysHash;
import io.binnacle.member.repair.Finding.Kind;
import io.binnacle.member.repair.PeerHash.Source;
import io.binnacle.member.repair.RepairRules.Fetch;
import io.binnacle.member.repair.RepairRules.Seen;
import io.binnacle.member.repair.RepairRules.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RepairRulesTest {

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
            if (id > 0 && !word.equals("-")) peers.add(new PeerHash(id, keys, source));
        }
        var own = new HashVote.Own(0, new KeysHash(9, 'A', 5, 9), words[0].contains("s"), 9, 5);

        assertThat(new HashVote(members, peers).judge(own).kind()).isEqualTo(expected);
    }

    @Test
    void aMemberIsFencedOnlyWhenItIsOutvotedTwice() {
        Finding outvoted = new Finding(Kind.OUTVOTED, 9, List.of(1L, 2L));

        assertThat(action(new Seen("", false, outvoted, 1, true, false, false, Fetch.POSSIBLE)))
                .isEmpty();
        assertThat(action(new Seen("", false, outvoted, 2, true, false, false, Fetch.POSSIBLE)))
                .contains(Action.FENCE);
    }

    @Test
    void anAlarmStaysIfAPersonRaisedItOrAnotherMemberDiffers() {
        Finding all = new Finding(Kind.CONFIRMED, 9, List.of());
        Finding most = new Finding(Kind.IN_MAJORITY, 9, List.of(1L));

        assertThat(action(new Seen("", false, all, 0, true, true, true, Fetch.POSSIBLE)))
                .contains(Action.DISARM_CORRUPT);
        assertThat(action(new Seen("", false, all, 0, true, true, false, Fetch.POSSIBLE)))
                .isEmpty();
        assertThat(action(new Seen("", false, most, 0, true, true, true, Fetch.POSSIBLE)))
                .isEmpty();
    }

    @Test
    void etcdMembersAloneOutvoteNobody() {
        onlyAMajorityOfAllVotersDecides("A Be Be", Kind.DISPUTED);
    }

    private static Optional<Action> action(Seen seen) {
        return Optional.ofNullable(RepairRules.decide(seen)).map(Step::action);
    }
}
