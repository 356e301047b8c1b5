package io.binnacle.member.safety.autopilot.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.member.safety.autopilot.membership.MembershipDecision.Change;
import io.binnacle.member.safety.autopilot.membership.PodReport.Stop;
import io.binnacle.member.state.actions.Traits;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.config.Pod;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pod 0 leads. Unless the row says otherwise, a member is a pod that votes, keeps up, and has had no signal. */
class StopRulesTest {
    private static final long SECOND = 1_000_000_000L;
    private static final Pod LEADER = new Pod("etcd", 0, "http://etcd-0.peers:2380", "", true);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # members                               | removed, in order
        0, 1 silent=999, 2                      |
        0, 1 silent=999, 2 SIGNALLED            |
        0, 1 silent=5, 2 LEAVING                | etcd-1 etcd-2
        0, 1 silent=4, 2 LEAVING                |
        0, 1 silent=9 stranger, 2 LEAVING       |
        0, 1 steady=0, 2 LEAVING                |
        0, 1 disconnected, 2 LEAVING            |
        0, 1, 2 LEAVING                         | etcd-2
        0, 1 SIGNALLED, 2 LEAVING               |
        0, 1 LEAVING, 2 LEAVING                 | etcd-1 etcd-2
        0, 1 learner silent=9, 2 LEAVING        | etcd-2
        0, 1, 2 silent=9, 3 LEAVING             | etcd-3
        0, 1, 2 silent=9, 3 silent=9, 4 LEAVING | etcd-2 etcd-4
        """)
    void asFewVotersAreRemovedAsAPodNeedsToLeaveAQuorumBehind(String cell, String expected) {
        List<Member> members = new ArrayList<>();
        Map<Long, MemberActivity> activities = new HashMap<>();
        Map<Integer, Stop> stops = new HashMap<>();
        Set<Long> connected = new HashSet<>();
        for (Traits it : Traits.list(cell)) {
            long id = 0xa0L + it.number();
            String url = it.has("stranger") ? "http://elsewhere:2380" : LEADER.peerUrl(it.number());
            members.add(new Member(id, List.of(url), it.has("learner"), LEADER.name(it.number()), List.of()));
            long steadyNanos = it.has("silent") ? 0 : it.value("steady", 60) * SECOND;
            activities.put(id, new MemberActivity(it.value("silent", 0) * SECOND, steadyNanos, steadyNanos));
            if (!it.has("disconnected")) connected.add(id);
            for (Stop stop : Stop.values()) {
                if (it.has(stop.name())) stops.put(it.number(), stop);
            }
        }
        StopRules rules = new StopRules(LEADER, members, activities, SECOND, stops, connected::contains);

        List<String> removed = new ArrayList<>();
        for (Change next = rules.removal(); next != null; next = rules.removal()) {
            assertThat(members.remove(next.member())).isTrue();
            removed.add(next.member().name());
        }

        assertThat(String.join(" ", removed)).isEqualTo(expected == null ? "" : expected);
    }
}
