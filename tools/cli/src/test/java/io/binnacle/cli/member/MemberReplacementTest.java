package io.binnacle.cli.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.client.diagnosis.ClusterStatus;
import io.binnacle.client.diagnosis.MemberMetrics;
import io.binnacle.client.diagnosis.MemberReport;
import io.binnacle.client.diagnosis.MemberStatus;
import io.binnacle.client.diagnosis.MemberStatus.Role;
import io.binnacle.client.diagnosis.MemberStatus.State;
import io.binnacle.command.CommandFailure;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberReplacementTest {

    /**
     * Members as {@code NAME@URL:TRAITS}, with ids from 1. The first leads. Traits: l is a learner, d dead, h hidden
     * from the observer only, s stalled, n leaderless, b behind, x a second leader. One without a name is unstarted.
     */
    private static ClusterStatus cluster(String text) {
        List<MemberStatus> members = new ArrayList<>();
        List<String> words = List.of(text.split(" ", -1));
        Set<Long> connected = Set.of(
                1L + words.stream().takeWhile(word -> !word.endsWith(":h")).count());
        for (String word : words) {
            String[] parts = (word + ":").split("[@:]", -1);
            String traits = parts[2];
            long id = members.size() + 1L;
            State state = parts[0].isEmpty()
                    ? State.UNSTARTED
                    : traits.matches(".*[dh].*")
                            ? State.UNREACHABLE
                            : traits.contains("s")
                                    ? State.STALLED
                                    : traits.contains("n") ? State.LEADERLESS : State.HEALTHY;
            boolean silent = state == State.UNSTARTED || state == State.UNREACHABLE;
            long leader = traits.contains("x") ? id : 1;
            long applied = traits.contains("b") ? 7000 : 9000;
            MemberReport sample = new MemberReport(
                    MemberReport.Server.ETCD, "3.7.4", null, true, leader, 9000, applied, 1, 1, 0, 0, false, null);
            MemberMetrics vitals = new MemberMetrics(
                    Instant.EPOCH,
                    0,
                    new MemberMetrics.Timing(0, 0),
                    false,
                    false,
                    false,
                    false,
                    false,
                    0,
                    0,
                    0,
                    connected,
                    Set.of(),
                    List.of(),
                    null,
                    false,
                    0,
                    new MemberMetrics.Pages(false, 0));
            members.add(new MemberStatus(
                    id,
                    parts[0],
                    Role.of(traits.contains("l"), false),
                    List.of(parts[1]),
                    "",
                    state,
                    "",
                    silent ? null : sample,
                    silent ? null : vitals,
                    null));
        }
        return new ClusterStatus(Instant.EPOCH, 7, true, members, List.of(), List.of(), List.of());
    }

    private static String shown(Step step) {
        return switch (step) {
            case Step.Remove(MemberStatus old) -> "remove " + old.id();
            case Step.Promote(MemberStatus learner) -> "promote " + learner.id();
            case Step.Done(MemberStatus successor) -> "done " + successor.id();
            default -> step.toString();
        };
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # each state that an interruption can leave
        p@1 q@2 r@3:d             | r |   | remove 3
        p@1 q@2                   | r | 3 | Add
        p@1 q@2                   | r |   | no single member is named r; there are p, q. To add it
        p@1 q@2 @3:l              | r |   | Start[initialCluster=p=1,q=2,r=3]
        p@1 q@2 r@3:ld            | r |   | Await[what=r to serve
        p@1 q@2 r@3:lb            | r |   | Await[what=r to catch up
        p@1 q@2 r@3:l             | r |   | promote 3
        p@1 q@2 r@3               | r |   | done 3
        # somebody added the successor first, or as a voter
        p@1 q@2 r@3:d r@4:l       | r |   | remove 3
        p@1 q@2 r@3:d @4:l        | r | 4 | remove 3
        p@1 q@2 @3                | r | 3 | Start
        p@1 q@2 r@3 s@4:ld        | 4 |   | remove 4
        # another learner may have the only place
        p@1 q@2 r@3:d s@4:l       | r |   | remove 3
        p@1 q@2 s@4:l             | r | 3 | Add[mayVote=true]
        p@1 s@4:l                 | r | 3 | Add[mayVote=false]
        p@1 q@2 t@5:d s@4:l       | r | 3 | Add[mayVote=false]
        # a member that runs
        p@1 q@2 r@3               | 3 |   | Refused[reason=r still runs
        p@1 q@2 r@3               | r | 4 | Refused[reason=r still runs
        p@1 q@2 r@3:h             | r |   | Blocked[reason=r still runs
        p@1 q@2 r@3:s             | r |   | Blocked[reason=r still runs
        # the quorum
        p@1 q@2:d r@3:d           | r |   | Blocked[reason=only 1 of 3
        p@1 q@2 r@3:d s@4:d t@5   | r |   | remove 3
        p@1 q@2 r@3:d s@4:d t@5:s | r |   | Blocked[reason=only 2 of 5
        p@1 q@2:d s@4:d r@3:l     | r |   | Blocked[reason=only 1 of 3
        p@1:n q@2:d r@3:d         | r |   | no quorum
        p@1 q@2 r@3:x             | r |   | p and r each lead
        # mistakes
        p@1 q@2 r@3:d             | r | 2 | 2 belongs to q
        p@1 q@2 r@3:d             | x | 3 | 3 belongs to r
        p@1 q@2 s@5 r@3:d r@4:d   | r |   | several members are named r
        """)
    void theNextStepFollowsFromTheClusterAlone(String members, String word, String url, String expected) {
        ClusterStatus status = cluster(members);
        String result;
        try {
            result = shown(MemberReplacement.of(status, word, url == null ? List.of() : List.of(url), false)
                    .next(status));
        } catch (CommandFailure refused) {
            result = refused.getMessage();
        }
        assertThat(result).startsWith(expected);
    }

    @Test
    void aSuccessorThatFallsSilentIsNotRemovedInTheSameRun() throws CommandFailure {
        MemberReplacement replacement = MemberReplacement.of(cluster("p@1 q@2 r@3:d"), "r", List.of(), false);
        List<MemberStatus> members =
                new ArrayList<>(cluster("p@1 q@2 gone@0 r@3:d").members());
        members.remove(2);

        assertThat(replacement.next(
                        new ClusterStatus(Instant.EPOCH, 7, true, members, List.of(), List.of(), List.of())))
                .isInstanceOf(Step.Await.class);
    }

    @Test
    void aVoterIsNotRemovedForALearnerThatMayFindNoPlace() throws CommandFailure {
        ClusterStatus status = cluster("p@1 q@2 r@3:d s@4:l");

        assertThat(shown(MemberReplacement.of(status, "r", List.of(), true).next(status)))
                .startsWith("Refused[reason=another learner may have the only place");
    }

    @Test
    void theSuccessorOfALearnerStaysOne() throws CommandFailure {
        MemberReplacement replacement = MemberReplacement.of(cluster("p@1 r@3:ld"), "2", List.of(), false);

        assertThat(replacement.command()).isEqualTo("binnacle member replace r --peer-urls=3 --learner");
        ClusterStatus later = cluster("p@1 r@3:l");
        assertThat(shown(MemberReplacement.of(later, "r", List.of("3"), true).next(later)))
                .isEqualTo("done 2");
    }

    @ParameterizedTest
    @CsvSource({"p@1 q%@2, ''", "p@1 q%@2, 2", "p@1 q%@2:x, ''"})
    void anErrorQuotesControlCharactersInAMembersName(String members, String url) {
        ClusterStatus status = cluster(members.replace('%', '\033'));

        assertThatThrownBy(() -> MemberReplacement.of(status, "r", url.isEmpty() ? List.of() : List.of(url), false))
                .hasMessageContaining("q\\x1b");
    }
}
