package io.binnacle.member.safety.hashes;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.member.replication.cluster.Reply;
import io.binnacle.member.safety.hashes.HashVerdict.Kind;
import io.binnacle.member.safety.hashes.PeerHash.Source;
import io.binnacle.member.state.commands.Member;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each letter is a voter's hash of its records, this member's first. A dash gives none, and all have the same keys. */
class RecordsVoteTest {
    private static final KeysHash KEYS = new KeysHash(9, 1, 5, 9);

    private static OptionalInt hash(char letter) {
        return letter == '-' ? OptionalInt.empty() : OptionalInt.of(letter);
    }

    private static RecordsVote vote(String letters) {
        List<Member> members = IntStream.range(0, letters.length())
                .mapToObj(id -> new Member(id, List.of(), false, "", List.of()))
                .toList();
        List<PeerHash> peers = IntStream.range(1, letters.length())
                .mapToObj(id ->
                        new PeerHash(members.get(id), new Reply.Got<>(KEYS), Source.BINNACLE, hash(letters.charAt(id))))
                .toList();
        return new RecordsVote(members, peers);
    }

    @ParameterizedTest
    @CsvSource({
        "AAA, false, CONFIRMED, 0",
        "A--, false, CONFIRMED, 0",
        "A--, true, CONFIRMED, 0",
        "-BB, false, CONFIRMED, 0",
        "ABB, false, OUTVOTED, 2",
        "AAB, false, IN_MAJORITY, 1",
        "AAB, true, IN_MAJORITY, 1",
        "AB-, false, IN_MAJORITY, 1",
        "AB-, true, DISPUTED, 1",
        "ABC, false, IN_MAJORITY, 2"
    })
    void onlyAMajorityThatGivesItsHashOutvotesAMember(String letters, boolean suspect, Kind kind, int dissenters) {
        RecordsVote vote = vote(letters);
        HashVerdict keys = new HashVote(vote.members(), vote.peers()).judge(new HashVote.Own(0, KEYS));

        HashVerdict both = RecordsVote.combine(keys, vote.judge(0, hash(letters.charAt(0)), false), suspect);

        assertThat(both.kind()).isEqualTo(kind);
        assertThat(both.dissenters()).hasSize(dissenters);
    }

    @ParameterizedTest
    @CsvSource({"ABB, true", "AB-, true", "A-B, true", "AAB, true", "ABA, false", "-AB, false", "CAABA, true"})
    void theFirstPeerIsNoDonorIfAnotherContradictsItAndNoMajorityBacksIt(String letters, boolean trusted) {
        RecordsVote vote = vote(letters);

        assertThat(vote.trusts(vote.peers().getFirst(), 0, hash(letters.charAt(0))))
                .isEqualTo(trusted);
    }
}
