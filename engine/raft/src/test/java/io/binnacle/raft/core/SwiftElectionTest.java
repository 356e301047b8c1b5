package io.binnacle.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;
import io.binnacle.raft.NodeId;
import io.binnacle.raft.RaftOptions;
import io.binnacle.raft.ReadOnlyOption;
import io.binnacle.raft.Role;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Orders of events that must not leave a group without a leader for a second election timeout. */
final class SwiftElectionTest {

    @Test
    void theLongestLogWinsAlthoughItsFirstRequestWasIgnored() {
        TestNet net = new TestNet(3, new RaftOptions(false, true, true, true, ReadOnlyOption.SAFE, false, false));
        net.elect(1).isolate(3).propose(1, "reaches member 2 only");
        net.settle().isolate(1).elect(2);
        assertThat(net.node(2).role()).as("member 3 still trusts the leader").isEqualTo(Role.PRE_CANDIDATE);

        net.elect(3);

        assertThat(net.node(2).role()).isEqualTo(Role.LEADER);
    }

    @Test
    void aSoleVoterKeepsItsTermHoweverLongItsVoteTakesToSync() {
        RaftNode node = new TestNet(1, RaftOptions.production(false)).node(1);
        node.campaign();
        List<Message> onceDurable = node.ready().messages().getFirst().responses();
        long term = node.term();

        for (int tick = 0; tick < 100; tick++) node.tick();
        onceDurable.forEach(node::step);

        assertThat(node.role()).isEqualTo(Role.LEADER);
        assertThat(node.term()).isEqualTo(term);
    }

    /** Member 2 would grant a request that came first, without yielding, and both would become candidates. */
    @Test
    void aRequestDoesNotOvertakeAGrantThatWaitsForTheLog() {
        RaftNode node = new TestNet(3, RaftOptions.production(true)).node(1);
        node.step(Message.voteRequest(MessageType.PRE_VOTE, 1, 2, 2, 1, 2, null));
        node.campaign();

        List<Message> atOnce = node.ready().messages();

        assertThat(atOnce).extracting(Message::to).containsExactly(NodeId.APPEND_THREAD);
        assertThat(atOnce.getFirst().responses())
                .filteredOn(message -> message.to() == 2)
                .extracting(Message::type)
                .containsExactly(MessageType.PRE_VOTE_RESP, MessageType.PRE_VOTE);
    }
}
