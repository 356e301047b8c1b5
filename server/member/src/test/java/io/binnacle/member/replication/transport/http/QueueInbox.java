package io.binnacle.member.replication.transport.http;

import io.binnacle.io.SystemClock;
import io.binnacle.member.replication.transport.DiallingPeer;
import io.binnacle.member.replication.transport.StandbyGate;
import io.binnacle.member.replication.transport.TransportInbox;
import io.binnacle.raft.Message;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;

/** A few queues in place of consensus. */
class QueueInbox implements TransportInbox {
    final BlockingQueue<Message> received = new LinkedBlockingQueue<>();
    final BlockingQueue<Long> arrived = new LinkedBlockingQueue<>();
    final BlockingQueue<Long> unreachable = new LinkedBlockingQueue<>();
    final BlockingQueue<Boolean> snapshots = new LinkedBlockingQueue<>();
    final BlockingQueue<Boolean> refusals = new LinkedBlockingQueue<>();
    final Set<Long> removed = ConcurrentHashMap.newKeySet();

    volatile boolean standby;
    private final StandbyGate gate = new StandbyGate(new SystemClock(), () -> standby);

    @Override
    public StandbyGate gate() {
        return gate;
    }

    @Override
    public void called(DiallingPeer caller) {
        // these tests are about messages
    }

    @Override
    public boolean received(Message message) {
        return received.add(message);
    }

    @Override
    public void arrived(long index, Path file) {
        arrived.add(index);
    }

    @Override
    public void unreachable(long id) {
        unreachable.add(id);
    }

    @Override
    public void snapshotSent(long id, boolean delivered) {
        snapshots.add(delivered);
    }

    @Override
    public boolean removed(long id) {
        return removed.contains(id);
    }

    @Override
    public void refusedAsRemoved(long by) {
        refusals.add(true);
    }
}
