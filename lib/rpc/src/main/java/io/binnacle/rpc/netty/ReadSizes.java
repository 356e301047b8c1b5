package io.binnacle.rpc.netty;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.util.UncheckedBooleanSupplier;

/**
 * Sizes the reads of one connection. They grow with the traffic: when a whole database is transferred, the cost of each
 * pass through the pipeline adds up. Owned by the connection's loop.
 */
@SuppressWarnings("deprecation") // Netty's interface still returns the deprecated Handle
final class ReadSizes implements RecvByteBufAllocator {
    static final int BYTES_MAX = 256 * 1024;

    private static final int BYTES_MIN = 64;
    private static final int BYTES_FIRST = 2048;
    private static final int LIMIT_BYTES_MIN = 4096;
    private static final RecvByteBufAllocator ADAPTIVE =
            new AdaptiveRecvByteBufAllocator(BYTES_MIN, BYTES_FIRST, BYTES_MAX);

    private int limitBytes = BYTES_MAX;

    /** Keeps the next reads to this size, or to that of a small request. */
    void limit(long bytes) {
        limitBytes = Math.clamp(bytes, LIMIT_BYTES_MIN, BYTES_MAX);
    }

    @Override
    public Handle newHandle() {
        return new Limited((ExtendedHandle) ADAPTIVE.newHandle());
    }

    private final class Limited extends DelegatingHandle implements ExtendedHandle {
        Limited(ExtendedHandle adaptive) {
            super(adaptive);
        }

        @Override
        public int guess() {
            return Math.min(super.guess(), limitBytes);
        }

        @Override
        public ByteBuf allocate(ByteBufAllocator allocator) {
            return allocator.ioBuffer(guess());
        }

        @Override
        public boolean continueReading(UncheckedBooleanSupplier maybeMore) {
            return ((ExtendedHandle) delegate()).continueReading(maybeMore);
        }
    }
}
