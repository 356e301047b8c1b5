package io.binnacle.rpc.netty;

import io.netty.util.internal.PlatformDependent;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;

/**
 * The one account of what waits for the clients of an event loop. What a socket is to send lies outside the heap, where
 * there is little room for all: past a share of it each slow client gets only small pieces. What waits on the heap has
 * a share of that, and with it what clients have sent that is not whole yet or that nobody reads; past it the
 * connection that holds the most is closed. Owned by the loop.
 */
final class Outflow {

    /** What a socket is given at a time: enough for it to be busy until it is given more. */
    private static final int PIECE_BYTES = 64 * 1024;
    /** And where there is little room. */
    private static final int PIECE_BYTES_TIGHT = 4 * 1024;

    private static final int SHARE = 4; // of the memory outside the heap, and of the heap

    private static final int LARGE_BYTES = 16 * 1024; // who holds less is left alone

    private final long socketBytesMax;
    private final long heldBytesMax;
    private final Set<WriteGate> holders = Collections.newSetFromMap(new IdentityHashMap<>());
    private long socketBytes;
    private long heldBytes;

    Outflow(long socketBytesMax, long heldBytesMax) {
        this.socketBytesMax = socketBytesMax;
        this.heldBytesMax = heldBytesMax;
    }

    /** The account of one of the process's loops. */
    static Outflow ofLoop(int loops) {
        return new Outflow(
                PlatformDependent.maxDirectMemory() / SHARE / loops,
                Runtime.getRuntime().maxMemory() / SHARE / loops);
    }

    /** How much a socket may be given now. */
    int pieceBytes() {
        return socketBytes < socketBytesMax ? PIECE_BYTES : PIECE_BYTES_TIGHT;
    }

    /** What waits on the heap. */
    long heldBytes() {
        return heldBytes;
    }

    /** Counts further bytes that sockets hold because their clients do not take them yet. */
    void inSockets(long more) {
        socketBytes += more;
    }

    /** What a connection holds on the heap has changed. */
    void held(WriteGate by, long before, long after) {
        heldBytes += after - before;
        boolean large = after >= LARGE_BYTES;
        if (large != before >= LARGE_BYTES) {
            if (large) {
                holders.add(by);
            } else {
                holders.remove(by);
            }
        }
        if (heldBytes > heldBytesMax) closeLargest();
    }

    private void closeLargest() {
        WriteGate largest = null;
        for (WriteGate each : holders) {
            if (largest == null || each.heldBytes() > largest.heldBytes()) largest = each;
        }
        if (largest == null) return;
        holders.remove(largest);
        heldBytes -= largest.giveUp();
    }
}
