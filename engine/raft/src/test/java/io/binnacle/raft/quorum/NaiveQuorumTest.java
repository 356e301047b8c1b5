package io.binnacle.raft.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares quorums with a naive implementation of the definition. */
final class NaiveQuorumTest {

    private static final long SEED = Seed.value();
    private static final int CASES = Seed.count(5_000);

    @Test
    void committedIndexIsTheHighestThatAMajorityOfEachHalfHas() {
        SplittableRandom random = new SplittableRandom(SEED);
        for (int at = 0; at < CASES; at++) {
            List<Long> in = ids(random, 1);
            List<Long> out = ids(random, 0);
            Map<Long, Long> acked = new TreeMap<>();
            for (long id = 1; id <= 9; id++) acked.put(id, random.nextLong(0, 8));

            long expected = 0;
            for (long index = 0; index <= 8; index++) {
                long wanted = index;
                if (bothHalves(in, out, id -> acked.getOrDefault(id, 0L) >= wanted)) expected = index;
            }

            JointQuorum quorum = JointQuorum.of(setOf(in), setOf(out));
            assertThat(quorum.committedIndex(id -> acked.getOrDefault(id, 0L)))
                    .as("%s of %s; reproduce: -Dtest.seed=%d", quorum, acked, SEED)
                    .isEqualTo(expected);
        }
    }

    @Test
    void voteIsDecidedWhenNoVoteToComeCanChangeIt() {
        SplittableRandom random = new SplittableRandom(SEED);
        for (int at = 0; at < CASES / 20; at++) {
            List<Long> in = ids(random, 1);
            List<Long> out = ids(random, 0);
            Map<Long, Ballot.Vote> votes = new TreeMap<>();
            for (long id = 1; id <= 7; id++) votes.put(id, vote(random));
            List<Long> missing = votes.keySet().stream()
                    .filter(id -> votes.get(id) == Ballot.Vote.MISSING)
                    .toList();

            JointQuorum quorum = JointQuorum.of(setOf(in), setOf(out));
            boolean canWin = false;
            boolean canLose = false;
            for (int choice = 0; choice < 1 << missing.size(); choice++) {
                Map<Long, Ballot.Vote> all = new TreeMap<>(votes);
                for (int bit = 0; bit < missing.size(); bit++) {
                    all.put(missing.get(bit), ((choice >> bit) & 1) == 1 ? Ballot.Vote.YES : Ballot.Vote.NO);
                }
                boolean won = bothHalves(in, out, id -> all.get(id) == Ballot.Vote.YES);
                canWin |= won;
                canLose |= !won;
            }
            VoteResult result = quorum.result(id -> votes.getOrDefault(id, Ballot.Vote.MISSING));
            String what = quorum + " of " + votes + "; reproduce: -Dtest.seed=" + SEED;
            assertThat(result == VoteResult.WON).as(what).isEqualTo(!canLose);
            assertThat(result == VoteResult.LOST).as(what).isEqualTo(!canWin);
        }
    }

    private static Ballot.Vote vote(SplittableRandom random) {
        return switch (random.nextInt(3)) {
            case 0 -> Ballot.Vote.YES;
            case 1 -> Ballot.Vote.NO;
            default -> Ballot.Vote.MISSING;
        };
    }

    private static List<Long> ids(SplittableRandom random, int least) {
        List<Long> ids = new ArrayList<>();
        for (long id = 1; id <= 7; id++) {
            if (random.nextBoolean()) ids.add(id);
        }
        if (ids.size() < least) ids.add(random.nextLong(1, 8));
        return ids;
    }

    private static boolean bothHalves(List<Long> in, List<Long> out, Predicate<Long> agrees) {
        return Stream.of(in, out)
                .allMatch(voters ->
                        voters.isEmpty() || 2 * voters.stream().filter(agrees).count() > voters.size());
    }

    static IdSet setOf(Iterable<Long> ids) {
        IdSet set = IdSet.EMPTY;
        for (long id : ids) set = set.plus(id);
        return set;
    }
}
