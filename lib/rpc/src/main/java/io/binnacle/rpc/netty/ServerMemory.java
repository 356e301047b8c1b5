package io.binnacle.rpc.netty;

import io.binnacle.base.HeapShares;
import io.binnacle.base.SharedBudget;
import io.binnacle.rpc.flow.Buffers;
import io.netty.channel.Channel;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * The memory of all connections on a set of event loops. Other members have buffers of their own, so that no client can
 * hold up votes, heartbeats and appends. Thread-safe.
 */
public final class ServerMemory {

    /** A connection that was closed for lack of memory: its client's address, and what was buffered for it. */
    public record Eviction(String remoteAddress, long bytes) {}

    final DirectMemory direct;
    final Buffers clients;
    final Buffers peers;
    private final List<Consumer<Eviction>> listeners = new CopyOnWriteArrayList<>();

    ServerMemory(DirectMemory direct, long bufferBytes) {
        this.direct = direct;
        this.clients = new Buffers(bufferBytes);
        this.peers = new Buffers(bufferBytes / 2);
    }

    /** Unused memory of the size that suits this JVM. */
    public static ServerMemory ofProcess() {
        return new ServerMemory(DirectMemory.ofProcess(), HeapShares.PROCESS.bufferBytes());
    }

    /** The budget of the clients' requests and responses, and how much they hold. */
    public SharedBudget heap() {
        return new SharedBudget(clients.bytesMax(), clients::usedBytes);
    }

    /** Adds a listener for each connection that is closed for lack of memory. It runs on that connection's loop. */
    public void onEviction(Consumer<Eviction> listener) {
        listeners.add(listener);
    }

    void evicted(Channel channel, long bytes) {
        Eviction eviction = new Eviction(Peer.text(channel.remoteAddress()), bytes);
        for (Consumer<Eviction> listener : listeners) listener.accept(eviction);
    }
}
