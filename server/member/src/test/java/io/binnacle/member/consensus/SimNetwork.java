package io.binnacle.member.consensus;

import io.binnacle.io.sim.SimScheduler;
import io.binnacle.member.transport.SnapshotSource;
import io.binnacle.member.transport.Transport;
import io.binnacle.member.transport.TransportInbox;
import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Carries messages between the members of a simulated group, and may delay, duplicate, reorder or drop them. */
final class SimNetwork {

    /** A member's receiving endpoint. The member may be down. */
    interface Port {
        TransportInbox inbox();

        /** Stores a received database where the member expects it; false on a disk error. */
        boolean store(long index, byte[] database);
    }

    private static final long DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private final SimScheduler scheduler;
    private final RandomGenerator random;
    private final Map<Long, Port> ports = new HashMap<>();
    private final Map<Long, Map<Long, Long>> since = new HashMap<>();
    /** Whether messages from the first member to the second are dropped. */
    private BiPredicate<Long, Long> cut = (from, to) -> false;

    private @Nullable Consumer<SnapshotSource> nextSnapshot;
    private boolean inOrder;
    private long latencyNanos;
    private long snapshotNanos;
    private double loss;
    private double twice;
    private long snapshots;
    private long voteRequests;

    SimNetwork(SimScheduler scheduler, RandomGenerator random) {
        this.scheduler = scheduler;
        this.random = random;
    }

    /** Sets the fractions of messages that are dropped and duplicated. */
    void faults(double lost, double doubled) {
        this.loss = lost;
        this.twice = doubled;
    }

    /** Delivers subsequent messages in order, as on a single connection. */
    void inOrder() {
        inOrder = true;
    }

    /** Adds a one-way delay to subsequent messages. */
    void latency(long nanos) {
        latencyNanos = nanos;
    }

    /** Diverts the next snapshot to a test, which must close it and report the outcome. */
    void divertNextSnapshot(Consumer<SnapshotSource> to) {
        nextSnapshot = to;
    }

    /** Sets the transfer time for subsequent snapshots. */
    void snapshotsTake(long nanos) {
        snapshotNanos = nanos;
    }

    /** Drops messages that match the predicate until it is replaced. */
    void cut(BiPredicate<Long, Long> lost) {
        this.cut = lost;
        since.clear();
    }

    void heal() {
        cut((from, to) -> false);
    }

    void up(long id, Port port) {
        ports.put(id, port);
        since.clear();
    }

    void down(long id) {
        ports.remove(id);
        since.clear();
    }

    /** The number of snapshots delivered. */
    long snapshots() {
        return snapshots;
    }

    long voteRequests() {
        return voteRequests;
    }

    private boolean loses(long from, long to) {
        return cut.test(from, to) || random.nextDouble() < loss;
    }

    private void deliver(long from, Message message) {
        long to = message.to();
        if (message.type() == MessageType.VOTE) voteRequests++;
        if (loses(from, to)) return;
        int copies = random.nextDouble() < twice ? 2 : 1;
        for (int copy = 0; copy < copies; copy++) {
            scheduler.after(latencyNanos + (inOrder ? DELAY_NANOS : random.nextLong(DELAY_NANOS)), () -> {
                Port port = ports.get(to);
                Port sender = ports.get(from);
                if (port == null || cut.test(from, to)) return;
                if (!port.inbox().removed(from)) {
                    port.inbox().received(message);
                } else if (sender != null) {
                    sender.inbox().refusedAsRemoved(to);
                }
            });
        }
    }

    private void deliverSnapshot(long from, Message message, byte[] database) {
        scheduler.after(snapshotNanos + DELAY_NANOS + random.nextLong(10 * DELAY_NANOS), () -> {
            Port sender = ports.get(from);
            Port port = ports.get(message.to());
            boolean arrives = port != null
                    && !loses(from, message.to())
                    && port.store(
                            java.util.Objects.requireNonNull(message.snapshot()).index(), database);
            if (arrives && port != null) {
                port.inbox().received(message);
                snapshots++;
            }
            if (sender != null) sender.inbox().snapshotSent(message.to(), arrives);
        });
    }

    Transport transport(long self, List<Long> reached, java.util.function.LongSupplier nanos) {
        return new Transport() {

            @Override
            public void send(List<Message> messages) {
                for (Message message : messages) {
                    if (reached.contains(message.to())) deliver(self, message);
                }
            }

            @Override
            public void sendSnapshot(Message message, SnapshotSource database) {
                if (nextSnapshot != null) {
                    nextSnapshot.accept(database);
                    nextSnapshot = null;
                    return;
                }
                try (database) {
                    java.nio.ByteBuffer bytes = java.nio.ByteBuffer.allocate(Math.toIntExact(database.length()));
                    while (bytes.hasRemaining()) database.read(bytes.position(), bytes);
                    deliverSnapshot(self, message, bytes.array());
                } catch (java.io.IOException failed) {
                    throw new java.io.UncheckedIOException(failed);
                }
            }

            @Override
            public void addPeer(long id, List<String> peerUrls) {
                reached.add(id);
            }

            @Override
            public void updatePeer(long id, List<String> peerUrls) {
                // members are addressed by id
            }

            @Override
            public void removePeer(long id) {
                reached.remove(id);
            }

            @Override
            public void removeAll() {
                reached.clear();
            }

            @Override
            public long activeSince(long id) {
                if (!ports.containsKey(id) || !reached.contains(id) || cut.test(self, id) || cut.test(id, self)) {
                    return INACTIVE;
                }
                return since.computeIfAbsent(self, unused -> new HashMap<>())
                        .computeIfAbsent(id, unused -> nanos.getAsLong());
            }
        };
    }

    /** The member's port, or null. */
    @Nullable
    Port port(long id) {
        return ports.get(id);
    }
}
