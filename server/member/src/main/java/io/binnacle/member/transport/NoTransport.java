package io.binnacle.member.transport;

import io.binnacle.raft.Message;
import java.util.List;

/** The transport of a standalone member: every peer is unreachable. */
final class NoTransport implements Transport {

    @Override
    public void send(List<Message> messages) {
        // messages are dropped
    }

    @Override
    public void sendSnapshot(Message message, SnapshotSource database) {
        database.close();
    }

    @Override
    public void addPeer(long id, List<String> peerUrls) {
        // no connections
    }

    @Override
    public void updatePeer(long id, List<String> peerUrls) {
        // no connections
    }

    @Override
    public void removePeer(long id) {
        // no connections
    }

    @Override
    public void removeAll() {
        // no connections
    }

    @Override
    public long activeSince(long id) {
        return INACTIVE;
    }
}
