package io.binnacle.rpc.netty;

import io.binnacle.base.HeapShares;
import io.netty.util.internal.PlatformDependent;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits what Netty keeps outside the heap for all connections: the data handed to sockets, and unfinished header
 * blocks. Thread-safe.
 */
final class DirectMemory {

    /** Each piece costs a system call and wakes the client, which for a long response is most of its time. */
    private static final int PIECE_BYTES_MAX = 256 << 10;

    private static final int PIECE_BYTES_MIN = 4 << 10;

    private final long socketBytesMax;
    private final AtomicLong socketBytes = new AtomicLong();
    private final AtomicLong headerBlockBytes = new AtomicLong();

    DirectMemory(long socketBytesMax) {
        this.socketBytesMax = socketBytesMax;
    }

    static DirectMemory ofProcess() {
        return new DirectMemory(Math.min(PlatformDependent.maxDirectMemory() / 4, HeapShares.PROCESS.socketBytes()));
    }

    /** The bytes that may be handed to a socket now: a part of what slow clients have left of the share. */
    int pieceBytes() {
        return Math.clamp((socketBytesMax - socketBytes.get()) / 16, PIECE_BYTES_MIN, PIECE_BYTES_MAX);
    }

    /** Accounts for additional bytes that sockets have been handed, and have not taken yet. */
    void inSockets(long more) {
        socketBytes.addAndGet(more);
    }

    /** Accounts for additional bytes in unfinished HTTP/2 header blocks. Returns false if they are too many. */
    boolean inHeaderBlocks(long more) {
        // A buffer may be twice as long as its block.
        return headerBlockBytes.addAndGet(more) <= socketBytesMax / 2 || more < 0;
    }
}
