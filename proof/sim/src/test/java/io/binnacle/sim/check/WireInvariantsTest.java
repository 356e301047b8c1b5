package io.binnacle.sim.check;

import io.binnacle.base.Bytes;
import io.binnacle.raft.Entry;
import io.binnacle.raft.EntrySlice;
import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;
import org.junit.jupiter.api.Test;

final class WireInvariantsTest {

    private final WireInvariants invariants = new WireInvariants();

    private static Message append(
            long from, long term, long previousTerm, long previous, long entryTerm, String data, long commit) {
        Entry entry = Entry.proposed(Bytes.utf8(data)).at(entryTerm, previous + 1);
        return Message.append(9, from, term, previousTerm, previous, EntrySlice.of(entry), commit);
    }

    private void finds(Message message, String what) {
        Story.finds(() -> invariants.sent(message), what);
    }

    @Test
    void twoLeadersInATermAreFound() {
        invariants.sent(append(1, 2, 1, 1, 2, "a", 0));

        finds(append(3, 2, 1, 1, 2, "a", 0), "both leaders in term 2");
    }

    @Test
    void twoVotesInATermAreFoundAndTheSameVoteTwiceIsNone() {
        invariants.sent(Message.bare(MessageType.VOTE_RESP, 1, 5, 3));
        invariants.sent(Message.bare(MessageType.VOTE_RESP, 1, 5, 3));
        invariants.sent(Message.refusal(MessageType.VOTE_RESP, 2, 5, 3, 0, 0));

        finds(Message.bare(MessageType.VOTE_RESP, 2, 5, 3), "votes for");
    }

    @Test
    void twoContentsOfOnePlaceInTheLogAreFound() {
        invariants.sent(append(1, 2, 1, 1, 2, "a", 0));

        finds(append(1, 2, 1, 1, 2, "b", 0), "two different entries");
    }

    @Test
    void aLeaderWithoutACommittedEntryIsFound() {
        invariants.sent(append(1, 2, 1, 1, 2, "a", 2));

        finds(append(3, 4, 1, 1, 3, "b", 1), "was committed");
    }

    @Test
    void anOldLeaderMayHaveWhatWasNeverCommitted() {
        invariants.sent(append(1, 3, 1, 1, 3, "a", 2));
        invariants.sent(append(3, 2, 1, 1, 2, "b", 1));

        finds(append(3, 4, 1, 1, 2, "b", 2), "was committed");
    }
}
