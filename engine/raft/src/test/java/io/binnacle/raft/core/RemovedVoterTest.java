package io.binnacle.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;
import io.binnacle.raft.Role;
import io.binnacle.raft.confchange.ConfChange;
import io.binnacle.raft.confchange.ConfChangeType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The leader of two has committed its own removal, and the other member has the entry but has not heard of that. */
final class RemovedVoterTest {

    private static final long TERM = 1;
    private static final long REMOVAL = 4;

    private static TestNet stranded(boolean preVote) {
        TestNet net = new TestNet(2, false, preVote).elect(1);
        net.node(1).proposeConfChange(new ConfChange(0, false, ConfChangeType.REMOVE_NODE, 1, null));
        net.turn(1);
        net.node(2).step(net.sent(MessageType.APP).getLast());
        net.turn(2);
        net.propose(1, "makes its log the longer one");
        net.node(1).step(net.sent(MessageType.APP_RESP).getLast());
        net.isolate(1).settle().isolate(0);
        assertThat(net.node(1).confState().voters()).containsExactly(2L);
        assertThat(net.node(2).lastIndex()).isEqualTo(REMOVAL);
        assertThat(net.node(2).committed()).isEqualTo(REMOVAL - 1);
        return net;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theRefusalTellsTheOtherThatItIsTheSoleVoter(boolean preVote) {
        TestNet net = stranded(preVote).elect(2);

        assertThat(net.node(2).isSoleVoter()).isTrue();
        assertThat(net.isolate(1).elect(2).node(2).role()).isEqualTo(Role.LEADER);
    }

    @Test
    void aRefusalFromAnEarlierTermCountsAndEndsTheCampaign() {
        RaftNode node = stranded(false).node(2);
        node.campaign();

        node.step(Message.refusal(MessageType.VOTE_RESP, 2, 1, TERM, TERM, REMOVAL));

        assertThat(node.term()).isGreaterThan(TERM);
        assertThat(node.committed()).isEqualTo(REMOVAL);
        assertThat(node.role()).isEqualTo(Role.FOLLOWER);
    }

    @Test
    void nothingIsCommittedUnlessTheLogHasTheEntryThatIsNamed() {
        RaftNode node = stranded(true).node(2);

        node.campaign();
        node.step(Message.refusal(MessageType.PRE_VOTE_RESP, 2, 1, TERM + 1, TERM + 1, REMOVAL));
        node.campaign();
        node.step(Message.refusal(MessageType.PRE_VOTE_RESP, 2, 1, TERM + 1, TERM, REMOVAL + 1));

        assertThat(node.committed()).isEqualTo(REMOVAL - 1);
    }

    @Test
    void aMemberOfTheClusterRefusesAsEtcdDoes() {
        TestNet net = new TestNet(3, false, true).isolate(3).elect(1).isolate(0).elect(3);

        assertThat(net.sent(MessageType.PRE_VOTE_RESP))
                .filteredOn(Message::reject)
                .isNotEmpty()
                .allMatch(refusal -> refusal.commit() == 0 && refusal.logTerm() == 0);
    }
}
