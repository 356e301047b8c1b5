package io.binnacle.member.replication.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.member.replication.transport.Transport;
import io.binnacle.member.state.actions.Traits;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.Membership;
import io.binnacle.member.state.commands.Refusal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Members can be added or removed only if quorum is preserved. Member 1 decides. Unless a row says otherwise, a member
 * is a voter that has started and has been connected for six seconds. Five are needed.
 */
class ReconfigurationCheckTest {
    private static final long SECOND = 1_000_000_000L;
    private static final long NOW = 3_600 * SECOND;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # members              | newcomer | refusal
        1                      | voter    |
        1                      | learner  |
        1, 2 unstarted down    | voter    | NOT_ENOUGH_STARTED
        1, 2 unstarted down    | learner  | UNHEALTHY
        1, 2, 3 unstarted down | voter    | NOT_ENOUGH_STARTED
        1, 2, 3                | voter    |
        1, 2, 3 down           | voter    | UNHEALTHY
        1, 2, 3 down           | learner  | UNHEALTHY
        1, 2 connected=4, 3    | voter    | UNHEALTHY
        1, 2 learner           | voter    |
        """)
    void aNewcomerCountsAsAbsent(String members, String newcomer, @Nullable Refusal refusal) {
        assertThat(check(members).mayAdd(newcomer.equals("learner"))).isEqualTo(refusal);
    }

    /** An unknown member is left to the log to refuse. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # members    | removed | refusal
        1            | 1       | NOT_ENOUGH_STARTED
        1, 2 learner | 1       | NOT_ENOUGH_STARTED
        1, 2 learner | 2       |
        1, 2         | 1       |
        1, 2         | 2       |
        1, 2, 3      | 1       |
        1, 2, 3      | 2       |
        1, 2, 3      | 3       |
        1, 2, 3      | 777     |
        1, 2, 3 down | 1       | UNHEALTHY
        1, 2, 3 down | 2       | UNHEALTHY
        1, 2, 3 down | 3       |
        """)
    void aMemberMayGoIfTheRestHaveAQuorum(String members, long removed, @Nullable Refusal refusal) {
        assertThat(check(members).mayRemove(removed)).isEqualTo(refusal);
    }

    @Test
    void aLearnerIsPromotedWhereAQuorumHasStarted() {
        assertThat(check("1, 2 learner").mayPromote()).isNull();
        assertThat(check("1, 2 learner, 3 unstarted, 4 unstarted").mayPromote()).isEqualTo(Refusal.NOT_ENOUGH_STARTED);
    }

    private static ReconfigurationCheck check(String cell) {
        List<Member> members = new ArrayList<>();
        Map<Long, Long> active = new HashMap<>();
        for (Traits it : Traits.list(cell)) {
            long id = it.number();
            String name = it.has("unstarted") ? "" : "m" + id;
            members.add(new Member(id, List.of("http://127.0.0.1:" + id), it.has("learner"), name, List.of()));
            if (!it.has("down")) active.put(id, NOW - it.value("connected", 6) * SECOND);
        }
        var state = new Membership.State(members, Set.of(), null, new Membership.Downgrade(false, ""));
        return new ReconfigurationCheck(state, 1, id -> active.getOrDefault(id, Transport.INACTIVE), NOW - 5 * SECOND);
    }
}
