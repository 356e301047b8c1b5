package io.binnacle.member.replication.consensus;

import io.binnacle.io.Clock;
import io.binnacle.member.replication.applyloop.PendingCalls;
import java.util.ArrayDeque;

/**
 * Limits what a follower has forwarded and not yet applied to its share of the leader's {@link PeerInbox}. The leader
 * must drop what does not fit, and Raft never repeats a proposal. Part of the consensus agent.
 *
 * <p>A message that was lost is never answered. So a new term empties the window, and so does an answer to the newest
 * message. A full window lets one more proposal through in each election timeout, to get that answer.
 */
final class ForwardWindow {

    /** One forwarded message, known by its last proposal. */
    private record Sent(long lastId, long bytes) {}

    private final PendingCalls pending;
    private final Peers peers;
    private final Clock clock;
    private final long inboxBytes;
    private final long electionNanos;
    private final ArrayDeque<Sent> sent = new ArrayDeque<>();

    private long sentBytes;
    private long term;
    /** When the newest message left. */
    private long sentNanos;

    /** Assumes that the leader has the same limits as this member. */
    ForwardWindow(ConsensusContext context) {
        this.pending = context.pending();
        this.peers = context.peers();
        this.clock = context.world().clock();
        this.inboxBytes = context.world().limits().forwardedBytes();
        this.electionNanos = context.setup().timing().electionNanos();
    }

    /** The entry data that the next message may carry. An empty window takes the first entry, however large. */
    long roomBytes(long currentTerm, long firstBytes) {
        if (currentTerm != term || (!sent.isEmpty() && hasEnded(sent.getLast()))) {
            term = currentTerm;
            sent.clear();
            sentBytes = 0;
        }
        while (!sent.isEmpty() && hasEnded(sent.getFirst())) {
            sentBytes -= sent.removeFirst().bytes();
        }
        int followers = Math.max(1, peers.count());
        long room = sent.size() < PeerInbox.PROPOSALS_MAX / followers ? inboxBytes / followers - sentBytes : 0;
        boolean probes = sent.isEmpty() || clock.nanoTime() - sentNanos > electionNanos;
        return probes ? Math.max(room, firstBytes) : room;
    }

    /** Records a message for which {@link #roomBytes} has just given room. */
    void add(long lastId, long bytes) {
        sent.add(new Sent(lastId, bytes));
        sentBytes += bytes;
        sentNanos = clock.nanoTime();
    }

    private boolean hasEnded(Sent message) {
        return !pending.waits(message.lastId());
    }
}
