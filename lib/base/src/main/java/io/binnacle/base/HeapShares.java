package io.binnacle.base;

/**
 * Divides the heap among all queues and buffers, so that it suffices when all of them are full at once. The write
 * path's queues are sized first. Clients get three quarters of the rest; the last quarter is for the garbage collector
 * and the key index, which may {@linkplain #indexBytes grow beyond it}.
 */
public record HeapShares(long heapBytes) {

    /** The shares of this JVM's heap. */
    public static final HeapShares PROCESS = new HeapShares(Runtime.getRuntime().maxMemory());

    private static final long MIB = 1 << 20;
    private static final long ARRAY_HEADER_BYTES = 16;
    /** The size of the collector's regions, as the launcher sets it. */
    private static final long REGION_BYTES = 2 * MIB;

    private static final long IDLE_BYTES = 16 * MIB; // what a member holds without keys or clients

    /** For log entries that a member still lacks. */
    public long logBytes() {
        return Math.min(heapBytes / 8, 256 * MIB);
    }

    /** For log entries that wait for a slow disk. */
    public long appendBytes() {
        return Math.min(heapBytes / 32, 16 * MIB);
    }

    /** For writes that are not yet in the database file. */
    public long uncommittedBytes() {
        return Math.clamp(heapBytes / 8, 16 * MIB, 64 * MIB);
    }

    /** For requests that wait for their entry to be applied. */
    public long proposalBytes() {
        return Math.min(heapBytes / 16, 256 * MIB);
    }

    /**
     * The part of {@link #proposalBytes} that large writes may take in one term. More than 16 MiB would only delay the
     * small writes behind them.
     */
    public long backlogBytes() {
        return Math.min(proposalBytes() / 2, 16 * MIB);
    }

    /** For entries that have arrived from other members. */
    public long peerInboxBytes() {
        return Math.min(heapBytes / 16, 64 * MIB);
    }

    /**
     * The most that those may take in a burst, so that a leader holds all that one follower like it may forward. In a
     * heap above 1 GiB, this overlaps the other shares.
     */
    public long peerBurstBytes() {
        return proposalBytes();
    }

    /** For entries that one follower has not acknowledged. Those read back from disk add to {@link #logBytes}. */
    public long inflightBytes() {
        return heapBytes / 16;
    }

    /** For sorts while they are computed. That is brief, so this overlaps the other shares. */
    public long sortBytes() {
        return heapBytes / 4;
    }

    /**
     * For requests until they are answered, and responses until they are read. Their overdraft may take as much again,
     * which overlaps the other shares.
     */
    public long bufferBytes() {
        return clientBytes() / 5 * 2;
    }

    public long connectionBytes() {
        return clientBytes() / 10 * 3;
    }

    public long callBytes() {
        return clientBytes() / 20 * 3;
    }

    public long watcherBytes() {
        return clientBytes() / 20 * 3;
    }

    /**
     * For login tokens. They come out of the last quarter, which has little to spare in a heap of less than a GiB. The
     * least is several tokens for each connection that a cluster of such members takes.
     */
    public long tokenBytes() {
        return Math.max(Math.max(MIB, heapBytes / 256), (heapBytes - 1024 * MIB) / 32);
    }

    /** For responses that sockets have not taken yet. This is direct memory, and comes on top of the heap. */
    public long socketBytes() {
        return Math.min(heapBytes / 16, 64 * MIB);
    }

    /**
     * The most that the key index and the deletions under way may take. This overlaps the other shares, since a store
     * would otherwise be full with most of the heap unused.
     */
    public long indexBytes() {
        return Math.max((heapBytes - IDLE_BYTES - uncommittedBytes()) / 5 * 4, heapBytes / 4);
    }

    /**
     * For a proxy's requests to one of so many members, and as much again for that member's responses. A proxy has no
     * write path or watcher store, so it takes their shares.
     */
    public long relayBytes(int members) {
        return (writeBytes() + watcherBytes()) / members / 2;
    }

    /** For each of a proxy's two caches of responses. They come out of the last quarter, since it has no key index. */
    public long cacheBytes() {
        return Math.min(heapBytes / 16, 32 * MIB);
    }

    /** The heap that an array of bytes takes at most. A large one may leave half a region unused, or has whole ones. */
    public static long arrayBytes(int length) {
        long bytes = length + ARRAY_HEADER_BYTES;
        long unit = bytes <= REGION_BYTES / 2 ? REGION_BYTES / 2 : REGION_BYTES;
        return bytes < REGION_BYTES / 4 ? bytes : Math.ceilDiv(bytes, unit) * unit;
    }

    private long writeBytes() {
        return logBytes() + appendBytes() + uncommittedBytes() + proposalBytes() + peerInboxBytes();
    }

    /** A heap that is too small for all of this still serves a few clients. */
    private long clientBytes() {
        return Math.max((heapBytes - IDLE_BYTES - writeBytes()) / 4 * 3, heapBytes / 8);
    }

    /** Audit records that wait to be written. Few members have any, so they come on top of the other shares. */
    public long auditBytes() {
        return Math.min(16L << 20, heapBytes / 64);
    }
}
