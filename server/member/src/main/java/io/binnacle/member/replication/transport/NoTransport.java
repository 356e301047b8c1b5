package io.binnacle.member.replication.transport;

import io.binnacle.raft.Message;
import java.util.List;

/** The transport of a standalone member: every peer is unreachable. */
final class NoTransport implements Transport {

    @Override
    public void send(List<Message> messages) {}

    @Override
    public void sendSnapshot(Message message, SnapshotSource database) {
        database.close();
    }

    @Override
    public void addPeer(long id, List<String> peerUrls) {}

    @Override
    public void updatePeer(long id, List<String> peerUrls) {}

    @Override
    public void removePeer(long id) {}

    @Override
    public void removeAll() {}

    @Override
    public long activeSince(long id) {
        return INACTIVE;
    }
}
