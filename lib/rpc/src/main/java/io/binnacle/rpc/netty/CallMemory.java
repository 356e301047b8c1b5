package io.binnacle.rpc.netty;

import io.binnacle.base.SharedBudget;

/**
 * Accounts for the heap that one connection's open streams take. The first few streams are not charged, so that a
 * client with many cannot shut out the others. Beyond that, the connection doubles its reservation from the shared
 * budget as needed, so that most calls touch no shared state. Owned by the connection's loop.
 */
final class CallMemory {

    /** A stream without its headers. An open watch, the largest kind, takes about this much. */
    static final int STREAM_BYTES = 2048;

    private static final int FREE_BYTES = 8 * 1024;

    private final SharedBudget shared;
    private long roomBytes = FREE_BYTES;
    private long usedBytes;

    CallMemory(SharedBudget shared) {
        this.shared = shared;
    }

    /** Accounts for a new stream, unless there is no room for it. */
    boolean tryTake(int bytes) {
        while (usedBytes + bytes > roomBytes) {
            if (!shared.tryTake(2 * roomBytes)) { // as much again must be left for other connections
                give(0); // returns what the earlier iterations reserved
                return false;
            }
            shared.give(roomBytes);
            roomBytes *= 2;
        }
        usedBytes += bytes;
        return true;
    }

    /** Accounts for a stream that has closed. */
    void give(int bytes) {
        usedBytes -= bytes;
        while (roomBytes > FREE_BYTES && usedBytes <= roomBytes / 4) {
            roomBytes /= 2;
            shared.give(roomBytes);
        }
    }
}
