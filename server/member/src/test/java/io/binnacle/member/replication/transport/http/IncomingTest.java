package io.binnacle.member.replication.transport.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.member.state.commands.SemVer;
import io.binnacle.raft.Entry;
import io.binnacle.raft.EntrySlice;
import io.binnacle.raft.EntryType;
import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A message whose shape would break an invariant of the core never reaches it. */
class IncomingTest {

    private static final Entry COMMAND = Entry.proposed(Bytes.utf8("command"));

    private final Incoming incoming = new Incoming(new LocalPeer(1, 7, List.of(), SemVer.SERVER), new QueueInbox());

    static List<Message> malformed() {
        Entry change = new Entry(EntryType.CONF_CHANGE, true, 0, 0, Bytes.utf8("no change"));
        return List.of(
                Message.carrying(MessageType.PROP, 1, 2, EntrySlice.EMPTY),
                Message.carrying(MessageType.READ_INDEX, 1, 2, EntrySlice.EMPTY),
                Message.carrying(MessageType.PROP, 1, 2, EntrySlice.of(change)),
                Message.append(1, 2, 3, 3, 4, EntrySlice.of(COMMAND.at(3, 6)), 0),
                Message.append(1, 2, 3, 3, -1, EntrySlice.EMPTY, 0));
    }

    @ParameterizedTest
    @MethodSource("malformed")
    void aMalformedMessageIsRefused(Message message) {

        assertThat(incoming.take(message)).isEqualTo(Incoming.Verdict.REFUSED);
    }

    @Test
    void anAppendThatFollowsItsIndexIsTaken() {

        assertThat(incoming.take(Message.append(1, 2, 3, 3, 4, EntrySlice.of(COMMAND.at(3, 5)), 0)))
                .isEqualTo(Incoming.Verdict.TAKEN);
    }
}
