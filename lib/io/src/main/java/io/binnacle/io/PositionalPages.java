package io.binnacle.io;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Pages loaded by positional reads into a bounded LRU cache of heap blocks. A read within one block returns a slice of
 * the cached block; a longer read gets its own buffer and is not cached. Returned memory is garbage collected, so it is
 * never freed while a reader uses it.
 *
 * <p>The file reports its changes through {@link #changed}. A block that was loading while the file changed is not
 * cached. It serves only that one read, whose pin protects its page from being rewritten.
 */
final class PositionalPages implements PageSource {

    /** Each stripe has its own lock, so that readers on different threads seldom wait for each other. */
    private static final int STRIPES = 16;

    private final DiskFile file;
    private final int blockBytes;
    private final Stripe[] stripes = new Stripe[STRIPES];
    private final Consumer<PositionalPages> onClose;
    /** Counts changes; incremented before the blocks are evicted. */
    private final AtomicLong changes = new AtomicLong();

    private volatile long committed;
    private volatile boolean closed;

    PositionalPages(DiskFile file, PageAccess.Positional limits, Consumer<PositionalPages> onClose) throws IOException {
        this.file = file;
        this.blockBytes = limits.blockBytes();
        this.onClose = onClose;
        this.committed = file.size();
        int blocksPerStripe = (int) Math.min(1 << 24, Math.max(1, limits.cacheBytes() / blockBytes / STRIPES));
        for (int index = 0; index < STRIPES; index++) stripes[index] = new Stripe(blocksPerStripe);
    }

    @Override
    public ByteBuffer read(long offset, long length) throws IOException {
        checkInside(offset, length);
        long block = offset / blockBytes;
        if (length == 0 || (offset + length - 1) / blockBytes != block) return load(offset, length, length);
        Stripe stripe = stripes[(int) (block % STRIPES)];
        int within = (int) (offset - block * blockBytes);
        ByteBuffer cached = stripe.get(block);
        if (cached == null || cached.capacity() < within + length) {
            long before = changes.get();
            cached = load(block * blockBytes, blockBytes, within + length);
            stripe.put(block, cached, () -> changes.get() == before);
        }
        return cached.slice(within, (int) length).order(ByteOrder.LITTLE_ENDIAN);
    }

    private void checkInside(long offset, long length) throws IOException {
        if (closed) throw new IOException("read " + file.path() + ": pages are closed");
        long end = committed;
        if (offset < 0 || length < 0 || offset > end - length) {
            throw new IOException("read " + file.path() + ": " + length + " bytes at " + offset
                    + " extend past the committed length " + end);
        }
    }

    @Override
    public Reader passing() {
        return new Window();
    }

    /**
     * Reads up to {@code length} bytes and requires at least {@code needed}, since the last block of the file may be
     * partial.
     */
    private ByteBuffer load(long offset, long length, long needed) throws IOException {
        if (length > Integer.MAX_VALUE - 8) {
            throw new IOException("read " + file.path() + ": " + length + " bytes is too large for one read");
        }
        return load(offset, new byte[(int) length], (int) length, needed);
    }

    private ByteBuffer load(long offset, byte[] bytes, int length, long needed) throws IOException {
        int read = file.read(offset, ByteBuffer.wrap(bytes, 0, length));
        if (read < needed) {
            throw new IOException("read " + file.path() + ": the file ends at " + (offset + read)
                    + ", within the committed length " + committed);
        }
        return ByteBuffer.wrap(bytes).slice(0, read).asReadOnlyBuffer().order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Invalidates the file's bytes [offset, offset + length) after a change. */
    void changed(long offset, long length) {
        changes.incrementAndGet();
        if (length <= 0) return;
        long first = offset / blockBytes;
        long last = (offset + length - 1) / blockBytes;
        if (last - first > 1024) { // the range may be far longer than the cache, as that of close() is
            for (Stripe stripe : stripes) stripe.removeBetween(first, last);
        } else {
            for (long block = first; block <= last; block++) stripes[(int) (block % STRIPES)].remove(block);
        }
    }

    @Override
    public long committedLength() {
        return committed;
    }

    @Override
    public void committedLength(long length) throws IOException {
        long size = file.size();
        if (length < 0 || length > size) {
            throw new IOException(
                    "commit " + file.path() + ": invalid length " + length + " for a file of " + size + " bytes");
        }
        committed = length;
    }

    @Override
    public void close() {
        if (closed) return;
        closed = true;
        onClose.accept(this);
        changed(0, Long.MAX_VALUE);
    }

    /**
     * Reads past the cache into one array, which stays in the processor's cache and costs the collector nothing. It
     * takes twice as much each time while the reads go forward, and one block after a jump.
     */
    private final class Window implements Reader {
        /** One system call reads many pages, and the array still fits the processor's cache. */
        private static final int BYTES_MAX = 128 << 10;

        private byte[] bytes = {};
        private ByteBuffer held = ByteBuffer.wrap(bytes);
        private long start;

        @Override
        public ByteBuffer read(long offset, long length) throws IOException {
            checkInside(offset, length);
            if (length > BYTES_MAX) return load(offset, length, length);
            long within = offset - start;
            if (within < 0 || within + length > held.capacity()) {
                boolean forward = within >= 0 && within <= held.capacity() + blockBytes;
                int wanted = Math.clamp(forward ? 2L * held.capacity() : blockBytes, (int) length, BYTES_MAX);
                if (bytes.length < wanted) bytes = new byte[wanted];
                held = ByteBuffer.allocate(0); // stays so if the read fails
                held = load(offset, bytes, wanted, length);
                start = offset;
            }
            return held.slice((int) (offset - start), (int) length).order(ByteOrder.LITTLE_ENDIAN);
        }
    }

    /**
     * One stripe of the cache. Its lock is held only for map access, never during a disk read. The keys are divided by
     * the number of stripes, or they would share one hash chain, in which each evicted block keeps the next alive.
     */
    private static final class Stripe {
        private final LinkedHashMap<Long, ByteBuffer> blocks;

        Stripe(int capacity) {
            blocks = new LinkedHashMap<>(16, 0.75f, true) {
                @Override
                protected boolean removeEldestEntry(Map.Entry<Long, ByteBuffer> eldest) {
                    return size() > capacity;
                }
            };
        }

        synchronized @Nullable ByteBuffer get(long block) {
            return blocks.get(block / STRIPES);
        }

        synchronized void put(long block, ByteBuffer bytes, BooleanSupplier unchanged) {
            if (unchanged.getAsBoolean()) blocks.put(block / STRIPES, bytes);
        }

        synchronized void remove(long block) {
            blocks.remove(block / STRIPES);
        }

        synchronized void removeBetween(long first, long last) {
            blocks.keySet().removeIf(key -> key >= first / STRIPES && key <= last / STRIPES);
        }
    }
}
