package io.binnacle.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.raft.Entry;
import io.binnacle.raft.EntrySlice;
import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;
import io.binnacle.raft.NodeId;
import io.binnacle.raft.Role;
import io.binnacle.raft.StepResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Messages that are possible only after a member has lost its log. Member 1 leads and has committed 5. */
class ForgetfulPeerTest {

    private final TestNet net = new TestNet(3, true, true).elect(1);
    private final long term = net.node(1).term();

    ForgetfulPeerTest() {
        net.propose(1, "a");
        net.propose(1, "b");
        net.settle().sent.clear();
    }

    @Test
    void aLeaderIgnoresAnAcknowledgementBeyondItsLog() {
        net.node(1).step(Message.indexed(MessageType.APP_RESP, 1, 2, term, 70));
        net.propose(1, "c");
        net.settle();

        assertThat(net.node(1).role()).isEqualTo(Role.LEADER);
        assertThat(net.node(1).match(2)).isEqualTo(6);
    }

    @Test
    void aLeaderDoesNotProbeWithoutPauseAMemberThatDeniesItsAcknowledgement() {
        net.node(1).reportUnreachable(2);
        net.node(1).step(Message.rejectedAppend(1, 2, term, 5, 0, 0));
        net.turn(1);

        assertThat(net.sent(MessageType.APP)).isEmpty();
    }

    /** The leader's first entry replaces a committed one, or comes right after one that it has replaced. */
    @ParameterizedTest
    @ValueSource(longs = {3, 4, 5})
    void aFollowerKeepsItsCommittedEntriesFromALeaderThatLacksThem(long previous) {
        long later = term + 1;
        EntrySlice entries = EntrySlice.of(Entry.proposed(null).at(later, previous + 1));
        net.node(2).step(Message.append(2, 3, later, previous == 5 ? later : term, previous, entries, 3));
        net.node(2).step(Message.heartbeat(MessageType.HEARTBEAT, 2, 3, later, 0, null));
        net.turn(2);

        assertThat(net.node(2).lastIndex()).isEqualTo(5);
        assertThat(net.node(2).lastTerm()).isEqualTo(term);
        assertThat(net.node(2).leader()).isEqualTo(NodeId.NONE);
        assertThat(net.sent).isEmpty();
    }

    @Test
    void aHeartbeatThatCommitsBeyondTheLogShowsThatItWasLost() {
        assertThat(net.node(2).step(Message.heartbeat(MessageType.HEARTBEAT, 2, 1, term, 6, null)))
                .isEqualTo(StepResult.LOG_LOST);
        assertThat(net.node(2).committed()).isEqualTo(5);
    }
}
