package io.binnacle.member.safety.autopilot.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.MemberIds;
import io.binnacle.member.replication.startup.DataOwner;
import io.binnacle.member.safety.autopilot.membership.MembershipDecision.Change;
import io.binnacle.member.safety.autopilot.membership.MembershipDecision.Response;
import io.binnacle.member.state.actions.Traits;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.Membership;
import io.binnacle.member.state.commands.SemVer;
import io.binnacle.member.state.config.Pod;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Member N has the id aN, the name etcd-N, and the address of that pod. Unless a row says otherwise, it is a voter that
 * has kept up for a minute, and member 0 leads and decides. Times are in seconds, and the patience is 300.
 */
class MembershipRulesTest {
    private static final long SECOND = 1_000_000_000L;
    private static final Pod LEADER = new Pod("etcd", 0, "http://etcd-0.peers:2380", "", true);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # members                              | asker                | decision
        0 follows, 1, 2 silent=9               | 2                    | ELSEWHERE
        0, 1, 2 silent=9                       | 2 outdated           | REFUSED: the cluster's version
        0, 1, 2 silent=4                       | 2 replaces=2         | WAIT: member a2
        0, 1, 2 silent=5                       | 2                    | READY a2
        0, 1, 2 silent=5                       | 2 replaces=1         | READY a2
        0, 1, 2 silent=5                       | 2 replaces=2         | REMOVE_MEMBER etcd-2
        0, 1, 2 silent=299                     | 2 at=7               | WAIT: member a2
        0, 1, 2 silent=300                     | 2 at=7               | READY a2
        0, 1 silent=9, 2 silent=9              | 2 at=1               | REFUSED: its address belongs to
        0, 1, 2 silent=9                       | 2 lost=2             | READY a2
        0, 1, 2 silent=9                       | 2 lost=1             | REFUSED: its data is of member a1
        0, 1, 2 silent=9, 3 removed            | 2 lost=3             | READY a2
        0, 1, 2 silent=9, 3 learner            | 2                    | WAIT: member a3
        0, 1, 2 learner silent=9               | 2                    | READY a2
        0, 1, 2 unstarted                      | 2                    | GRANTED a2
        0, 1, 2 unstarted silent=9             | 2 lost=2             | READY a2
        0, 1, 2 unstarted learner              | 2 lost=3             | GRANTED a2
        0, 1, 2 unstarted learner silent=9     | 2 lost=2             | READY a2
        0, 1                                   | 2 replaces=2 resumes | REFUSED: the cluster has no member
        0, 1, 2 removed                        | 2 replaces=2         | REFUSED: the cluster has no member
        0, 1, 2 removed                        | 2 replaces=2 resumes | ADD_LEARNER etcd-2
        0 replicas=3, 1                        | 2                    | ADD_LEARNER etcd-2
        0 replicas=3, 1, 2 removed             | 2 lost=2             | ADD_LEARNER etcd-2
        0 replicas=2, 1                        | 2                    | WAIT: it has not seen replicas
        0 unread, 1                            | 2                    | WAIT: it has not seen replicas
        0 replicas=3, 1 learner                | 2                    | WAIT: member a1
        0 replicas=3, 1 learner silent=29      | 2                    | WAIT: member a1
        0 replicas=3, 1 learner silent=30      | 2                    | REMOVE_MEMBER etcd-1
        0 replicas=3, 1 learner silent=30 copy | 2                    | WAIT: member a1
        0 replicas=3, 1, 2 silent=300          | 2 copy               | REFUSED: member a2
        0 replicas=2, 1 learner silent=5 tls   | 1                    | READY a1
        """)
    void anAskerGetsOnlyAPlaceThatIsFreeOrWhoseMemberIsSilent(String members, String asker, String decision) {
        Traits it = new Traits(asker);
        var request = new MembershipRequest.Replace(
                LEADER.name(it.number()),
                urls(it),
                it.has("outdated") ? new SemVer(3, 5, 0) : SemVer.SERVER,
                it.has("lost") ? new DataOwner.Known(id(it.value("lost", 0))) : new DataOwner.None(),
                it.has("replaces") ? OptionalLong.of(id(it.value("replaces", 0))) : OptionalLong.empty(),
                it.has("resumes"),
                "nonce");

        assertThat(text(rules(members).on(request))).startsWith(decision);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # members          | asker              | decision
        0, 1, 2            | 2 at=7 dry-run     | READY a2
        0, 1, 2            | 2 at=7             | UPDATE_ADDRESS
        0 follows, 1, 2    | 2 at=7             | UPDATE_ADDRESS
        0, 1, 2            | 2 at=7 cloned      | WAIT: its old address still answers
        0, 1, 2            | 2 at=7 unreachable | WAIT: it does not answer
        0, 1, 2            | 2 at=1             | WAIT: its new address belongs to
        0, 1, 2 at=8       | 2 at=7             | REFUSED: an operator
        0, 1, 2 removed    | 2 at=7             | REFUSED: an operator
        0 replicas=3, 1, 2 | 2 copy             | REFUSED: member a2
        0 replicas=3, 1, 2 | 2 tls              | REFUSED: member a2
        0 replicas=3, 1, 2 | 2 at=7             | REFUSED: member a2
        """)
    void aMemberMovesOnlyFromASilentAddressToAFreeOneWhereItAnswers(String members, String asker, String decision) {
        Traits it = new Traits(asker);
        var request = new MembershipRequest.Move(
                id(it.number()), List.of(LEADER.peerUrl(it.number())), urls(it), it.has("dry-run"));

        assertThat(text(rules(members).on(request, it.has("cloned"), !it.has("unreachable"))))
                .startsWith(decision);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # members                      | decision
        0, 1, 2 silent=999             | nothing
        0 unread, 1, 2                 | nothing
        0 replicas=0, 1, 2             | nothing
        0 replicas=3, 1, 2 silent=999  | nothing
        0 replicas=1 follows, 1, 2     | nothing
        0 replicas=1, 1, 2             | SCALE_DOWN etcd-2
        0 replicas=1, 1 silent=9, 2    | SCALE_DOWN etcd-1
        0 replicas=1, 1 learner, 2     | SCALE_DOWN etcd-1
        0 replicas=2, 1 silent=9, 2    | nothing
        0 replicas=2, 1 steady=0, 2    | nothing
        0 replicas=3, 1 silent=9, 2, 3 | SCALE_DOWN etcd-3
        """)
    void anExcludedPodLeavesOnlyIfTheRestHaveAQuorum(String members, String decision) {
        assertThat(text(rules(members).departure(id -> true))).isEqualTo(decision);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # members                                  | decision
        0, 1 learner steady=299                    | nothing
        0, 1 learner steady=300                    | PROMOTE etcd-1
        0, 1 learner successor steady=2, 1 removed | nothing
        0, 1 learner successor steady=3, 1 removed | PROMOTE etcd-1
        0 replicas=2, 1 learner steady=3           | PROMOTE etcd-1
        0 replicas=2 follows, 1 learner            | nothing
        0 replicas=2, 1 learner unstarted          | nothing
        0 replicas=1, 1 learner steady=300         | nothing
        """)
    void aLearnerIsPromotedOnceItKeepsUpAndItsOperatorHasHadTime(String members, String decision) {
        assertThat(text(rules(members).promotion())).isEqualTo(decision);
    }

    private static MembershipRules rules(String cell) {
        List<Member> members = new ArrayList<>();
        Set<Long> removed = new HashSet<>();
        Map<Long, MemberActivity> activities = new HashMap<>();
        for (Traits it : Traits.list(cell)) {
            long id = it.has("successor") ? MemberIds.successor(id(it.number())) : id(it.number());
            if (it.has("removed")) {
                removed.add(id);
                continue;
            }
            List<String> clientUrls = it.has("unstarted") ? List.of() : List.of("http://clients:2379");
            members.add(new Member(id, urls(it), it.has("learner"), LEADER.name(it.number()), clientUrls));
            long steadyNanos = it.has("silent") ? 0 : it.value("steady", 60) * SECOND;
            activities.put(id, new MemberActivity(it.value("silent", 0) * SECOND, steadyNanos, steadyNanos));
        }
        Traits observer = Traits.list(cell).getFirst();
        return new MembershipRules(
                new Membership.State(members, removed, SemVer.SERVER.minorOnly(), new Membership.Downgrade(false, "")),
                !observer.has("follows"),
                activities,
                SECOND,
                1,
                300 * SECOND,
                observer.has("replicas") || observer.has("unread") ? LEADER : null,
                observer.has("replicas")
                        ? new Scale.Known(observer.value("replicas", 0), members.size())
                        : Scale.Unknown.UNREAD);
    }

    private static long id(int number) {
        return 0xa0L + number;
    }

    private static List<String> urls(Traits it) {
        return List.of((it.has("tls") ? "https://" : "http://")
                + LEADER.name(it.value("at", it.number()))
                + (it.has("copy") ? ".drill:2380" : ".peers:2380"));
    }

    private static String text(@Nullable MembershipDecision decision) {
        if (decision == null) return "nothing";
        return switch (decision) {
            case Change change -> change.action() + " " + change.member().name();
            case Response it -> it.kind() + (it.reason().isEmpty() ? " " + Member.hex(it.id()) : ": " + it.reason());
        };
    }
}
