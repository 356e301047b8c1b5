package io.binnacle.member.consensus;

import io.binnacle.raft.Message;
import java.util.List;

/** The transport of a member that is alone: whoever it is told of cannot be reached. */
final class NoTransport implements Transport {

    @Override
    public void connect(TransportInbox inbox) {
        // nothing will come
    }

    @Override
    public void send(List<Message> messages) {
        // as if lost
    }

    @Override
    public void sendSnapshot(Message message, SnapshotSource database) {
        database.close();
    }

    @Override
    public void addPeer(long id, List<String> peerUrls) {
        // nobody is reached
    }

    @Override
    public void updatePeer(long id, List<String> peerUrls) {
        // nobody is reached
    }

    @Override
    public void removePeer(long id) {
        // nobody is reached
    }

    @Override
    public void removeAll() {
        // nobody is reached
    }

    @Override
    public long activeSince(long id) {
        return INACTIVE;
    }
}
