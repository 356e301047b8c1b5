package io.binnacle.rpc.netty;

import io.binnacle.base.HeapShares;
import io.netty.util.internal.PlatformDependent;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;

/**
 * Accounts for all data buffered for an event loop's clients. Data handed to sockets uses direct memory, which is
 * scarce; once the loop's share is used up, slow clients get only small chunks. Output queued on the heap, together
 * with incomplete or unread client input, is limited to a share of the heap; beyond that, the connection holding the
 * most is closed. Unfinished header blocks get another share of direct memory. Owned by the loop.
 */
final class Outflow {

    /** Bytes handed to a socket at a time: enough to keep it busy until the next chunk. */
    private static final int PIECE_BYTES = 64 * 1024;
    /** The chunk size when memory is tight. */
    private static final int PIECE_BYTES_TIGHT = 4 * 1024;

    private static final int SHARE = 4; // divisor for direct memory

    private static final int MARGIN = 4; // divisor for the excess allowed while connections are closing
    private static final int LARGE_BYTES = 16 * 1024; // connections holding less are never closed

    private final long socketBytesMax;
    private final long heldBytesMax;
    private final Set<WriteGate> holders = Collections.newSetFromMap(new IdentityHashMap<>());
    private long socketBytes;
    private long headerBlockBytes;
    private long heldBytes;
    private long closingBytes; // still held by connections that are about to be closed

    Outflow(long socketBytesMax, long heldBytesMax) {
        this.socketBytesMax = socketBytesMax;
        this.heldBytesMax = heldBytesMax;
    }

    /** Creates the accounting for one of the process's loops. */
    static Outflow ofLoop(int loops) {
        return new Outflow(
                Math.min(PlatformDependent.maxDirectMemory() / SHARE, HeapShares.PROCESS.socketBytes()) / loops,
                HeapShares.PROCESS.bufferBytes() / (MARGIN + 1) * MARGIN / loops);
    }

    /** The number of bytes that may currently be handed to a socket. */
    int pieceBytes() {
        return socketBytes < socketBytesMax ? PIECE_BYTES : PIECE_BYTES_TIGHT;
    }

    /** The number of bytes buffered on the heap. */
    long heldBytes() {
        return heldBytes;
    }

    /** Accounts for additional bytes pending in sockets because their clients have not read them yet. */
    void inSockets(long more) {
        socketBytes += more;
    }

    /** Accounts for additional bytes in unfinished HTTP/2 header blocks. Returns false if they are too many. */
    boolean inHeaderBlocks(long more) {
        headerBlockBytes += more;
        return more < 0 || headerBlockBytes <= socketBytesMax / 2; // a buffer may be twice as long as its block
    }

    /** Records a change in a connection's heap usage. */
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
        // Closing frees memory only after this turn of the loop, which may yet serve any number of requests. Once
        // the margin for that is used up, the only remedy is not to buffer what is being added.
        boolean overrun = closingBytes > 0 && heldBytes + closingBytes > heldBytesMax + heldBytesMax / MARGIN;
        if (overrun && large && after > before) {
            close(by);
        } else if (heldBytes > heldBytesMax) {
            closeLargest();
        }
    }

    private void closeLargest() {
        WriteGate largest = null;
        for (WriteGate each : holders) {
            if (largest == null || each.heldBytes() > largest.heldBytes()) largest = each;
        }
        if (largest != null) close(largest);
    }

    private void close(WriteGate holder) {
        long bytes = holder.heldBytes();
        holders.remove(holder);
        heldBytes -= bytes;
        closingBytes += bytes;
        holder.giveUp(() -> closingBytes -= bytes);
    }
}
