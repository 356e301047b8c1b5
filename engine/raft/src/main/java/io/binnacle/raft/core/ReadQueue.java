package io.binnacle.raft.core;

import io.binnacle.base.Bytes;
import io.binnacle.raft.Message;
import io.binnacle.raft.quorum.AckedIndexes;
import io.binnacle.raft.quorum.JointQuorum;
import java.util.ArrayDeque;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Read-index requests waiting for a quorum to confirm leadership, thesis §6.4.
 *
 * <p>Requests are numbered from 1 within the leader's term. A heartbeat carries the number of the latest pending
 * request as eight little-endian bytes, and the follower echoes it. Echoing n confirms all requests up to n, so the
 * number confirmed by a quorum is computed the same way as the commit index.
 */
final class ReadQueue {

    /** A request and the commit index when it arrived. */
    record Waiting(Message request, long index) {}

    /** Requests beyond this limit are dropped; readers retry anyway. */
    private static final int WAITING_MAX = 1 << 16;

    private final ArrayDeque<Waiting> unconfirmed = new ArrayDeque<>();
    private final ArrayDeque<Message> untilCommit = new ArrayDeque<>(); // arrived before the term's first commit
    private long confirmed; // number of the last request that was confirmed

    private long[] members = new long[4];
    private long[] echoed = new long[4];
    private int heard;
    private final AckedIndexes acks = this::echoedBy;

    void reset() {
        unconfirmed.clear();
        untilCommit.clear();
        confirmed = 0;
        heard = 0;
    }

    boolean isFull() {
        return unconfirmed.size() + untilCommit.size() >= WAITING_MAX;
    }

    void postpone(Message request) {
        untilCommit.add(request);
    }

    @Nullable
    Message nextPostponed() {
        return untilCommit.poll();
    }

    void add(Message request, long commitIndex) {
        unconfirmed.add(new Waiting(request, commitIndex));
    }

    /** The context for upcoming heartbeats, or null if no request is pending. */
    @Nullable
    Bytes heartbeatContext() {
        if (unconfirmed.isEmpty()) return null;
        long number = newest();
        byte[] encoded = new byte[Long.BYTES];
        for (int at = 0; at < encoded.length; at++) encoded[at] = (byte) (number >>> (Byte.SIZE * at));
        return Bytes.of(encoded);
    }

    /** Records a heartbeat context echoed by a member. Contexts that this leader cannot have sent are ignored. */
    void echo(long from, Bytes context) {
        if (context.length() != Long.BYTES) return;
        long number = 0;
        for (int at = 0; at < Long.BYTES; at++) number |= (context.at(at) & 0xFFL) << (Byte.SIZE * at);
        if (number <= 0 || number > newest()) return;
        echo(from, number);
    }

    /** Records the leader's own acknowledgement. */
    void confirmOwn(long id) {
        echo(id, newest());
    }

    private void echo(long from, long number) {
        for (int at = 0; at < heard; at++) {
            if (members[at] == from) {
                echoed[at] = Math.max(echoed[at], number);
                return;
            }
        }
        if (heard == members.length) {
            members = Arrays.copyOf(members, 2 * heard);
            echoed = Arrays.copyOf(echoed, 2 * heard);
        }
        members[heard] = from;
        echoed[heard] = number;
        heard++;
    }

    /** The next request that a quorum has confirmed, in order, or null. */
    @Nullable
    Waiting nextConfirmed(JointQuorum voters) {
        if (unconfirmed.isEmpty() || voters.committedIndex(acks) <= confirmed) return null;
        confirmed++;
        return unconfirmed.poll();
    }

    private long newest() {
        return confirmed + unconfirmed.size();
    }

    private long echoedBy(long id) {
        for (int at = 0; at < heard; at++) {
            if (members[at] == id) return echoed[at];
        }
        return 0;
    }
}
