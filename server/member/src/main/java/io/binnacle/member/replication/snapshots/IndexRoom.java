package io.binnacle.member.replication.snapshots;

import io.binnacle.base.text.HumanBytes;
import io.binnacle.member.state.health.Reopening;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;

/** The heap that all key indexes of one member share: its own, and those that are being built. Thread-safe. */
public final class IndexRoom {

    /** Giving up an index below this part of the limit would not make room for anything. */
    private static final int NEGLIGIBLE_PARTS = 16;

    private final long bytesMax;
    private volatile long heldBytes;
    private long claimedBytes; // guarded by this

    /** An empty room, in which an index of any size fits. */
    public IndexRoom(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Records what the member's own state takes. */
    public void held(long bytes) {
        heldBytes = bytes;
    }

    /** What the open claims take. */
    synchronized long claimedBytes() {
        return claimedBytes;
    }

    /** Begins a claim for an index that is built to its end. */
    public Claim claim() {
        return claim(() -> true);
    }

    /** Begins a claim for an index that is built for as long as it is wanted. */
    public Claim claim(BooleanSupplier wanted) {
        return new Claim(wanted);
    }

    /**
     * Checks that an index like the member's own could be built now.
     *
     * @throws Reopening if it could not
     */
    public void checkForTwin() {
        try (Claim twin = claim()) {
            twin.resize(heldBytes);
        }
    }

    /** The part of the room that one index takes. Its holder closes it when it drops the index or hands it over. */
    public final class Claim implements AutoCloseable {
        private final BooleanSupplier wanted;
        private long bytes; // guarded by the room

        private Claim(BooleanSupplier wanted) {
            this.wanted = wanted;
        }

        /** Throws what {@link IndexLoad#read} does. */
        void resize(long newBytes) {
            if (!wanted.getAsBoolean()) throw new CancellationException("it is no longer needed");
            synchronized (IndexRoom.this) {
                long taken = heldBytes + claimedBytes - bytes;
                if (taken >= bytesMax / NEGLIGIBLE_PARTS && taken + newBytes > bytesMax) {
                    throw new Reopening("the key index of another database does not fit beside its own, with "
                            + HumanBytes.format(taken) + " of " + HumanBytes.format(bytesMax) + " taken");
                }
                claimedBytes += newBytes - bytes;
                bytes = newBytes;
            }
        }

        @Override
        public void close() {
            synchronized (IndexRoom.this) {
                claimedBytes -= bytes;
                bytes = 0;
            }
        }
    }
}
