package io.binnacle.member.snapshots;

import io.binnacle.base.text.HumanBytes;

/** The heap that is left for the index of a received database, beside the member's own. Thread-safe. */
final class IndexRoom {

    /** Giving up an index below this part of the limit would not make room for anything. */
    private static final int NEGLIGIBLE_PARTS = 16;

    private final long bytesMax;
    private volatile long heldBytes;

    IndexRoom(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Records what the member's own state takes. */
    void held(long bytes) {
        heldBytes = bytes;
    }

    /** Whether an index of this size may be built beside the member's own, and beside others that are being read. */
    boolean fits(long bytes, long othersBytes) {
        long taken = heldBytes + othersBytes;
        return taken < bytesMax / NEGLIGIBLE_PARTS || taken + bytes <= bytesMax;
    }

    /** Says why one does not fit. */
    String lack() {
        return "the key index of the leader's database does not fit beside its own, which takes "
                + HumanBytes.format(heldBytes) + " of " + HumanBytes.format(bytesMax);
    }
}
