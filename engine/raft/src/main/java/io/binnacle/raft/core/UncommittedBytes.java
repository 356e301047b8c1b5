package io.binnacle.raft.core;

/**
 * Tracks the data bytes of a leader's unapplied proposals, bounded so that a leader without a quorum cannot exhaust its
 * memory. At least one proposal is always allowed, as are empty entries.
 */
final class UncommittedBytes {

    private final long bytesMax;
    private long bytes;

    UncommittedBytes(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    boolean tryAdd(long more) {
        if (bytes > 0 && more > 0 && more > bytesMax - bytes) return false;
        bytes += more;
        return true;
    }

    void remove(long fewer) {
        bytes = Math.max(0, bytes - fewer); // entries from earlier terms were not counted
    }

    void reset() {
        bytes = 0;
    }
}
