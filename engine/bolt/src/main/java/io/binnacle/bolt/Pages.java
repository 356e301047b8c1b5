package io.binnacle.bolt;

import io.binnacle.io.PageSource;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The pages of one open file. A page's structure is validated on first load and again after the writer replaces it.
 * Its checksum is checked on every load, unless it is mapped and was checked a moment ago. Thread-safe, but only the
 * writer may call {@link #written} and {@link #reserve}.
 */
final class Pages {

    /** These 8 KiB cover a file of 256 MiB in pages of 4 KiB, so a small file's bitmap never grows. */
    private static final int WORDS_MIN = 1024;

    final int pageSize;
    private final PageSource source;
    private final PageSource.Reader lasting;
    private final PageSource.Reader again;
    private final RecentChecks recent = new RecentChecks();
    private final AtomicReference<@Nullable BoltException> damage = new AtomicReference<>();
    /**
     * One bit per page ID, set once the page is validated. Reallocated as the file grows; a lost bit only costs an
     * extra check.
     */
    private volatile AtomicLongArray checked = new AtomicLongArray(WORDS_MIN);

    /** An idle checker, kept to reuse its buffer. */
    private final AtomicReference<@Nullable PageCheck> idle = new AtomicReference<>();

    private volatile boolean scattered;

    Pages(PageSource source, int pageSize) {
        this.source = source;
        this.lasting = source::read;
        this.again = source::readAgain;
        this.pageSize = pageSize;
    }

    /**
     * Loads a branch or leaf page.
     *
     * @param hwm the high-water mark of the snapshot being read; page IDs must be below it
     * @throws BoltException if it is not a valid branch or leaf page, or the disk failed
     */
    Page load(long id, long hwm) {
        int period = source.period();
        boolean due = id < 2 || id >= hwm || !recent.has(id, period);
        return load(due ? lasting : again, id, hwm, period, due);
    }

    /** A reader for the leaves of one tree, in one pass. Each page is copied once, for its check and for its use. */
    PageSource.Reader passing() {
        return new Passing(source.passing());
    }

    private static final class Passing implements PageSource.Reader {
        /** A longer page stays in place, where its values are copied one at a time. */
        private static final int BYTES_MAX = 256 << 10;

        private final PageSource.Reader source;
        private ByteBuffer copy = ByteBuffer.allocate(0);

        Passing(PageSource.Reader source) {
            this.source = source;
        }

        @Override
        public ByteBuffer read(long offset, long length) throws IOException {
            ByteBuffer page = source.read(offset, length);
            if (length > BYTES_MAX) return page;
            if (copy.capacity() < length) copy = ByteBuffer.allocate((int) length);
            page.get(0, copy.array(), 0, (int) length);
            return copy.slice(0, (int) length).order(ByteOrder.LITTLE_ENDIAN);
        }
    }

    /** Like {@link #load}, but the checksum is always checked. */
    Page loadAnew(long id, long hwm) {
        return load(lasting, id, hwm, source.period(), true);
    }

    /** Like {@link #load}, without the checksum. For an estimate, since the page may be damaged. */
    Page loadUnchecked(long id, long hwm) {
        return load(lasting, id, hwm, PageSource.COPIES, false);
    }

    /** Like {@link #loadAnew}, but a leaf is valid only until the reader's next page. */
    Page loadPassing(PageSource.Reader reader, long id, long hwm) {
        Page page = load(reader, id, hwm, source.period(), true);
        return page.leaf ? page : load(id, hwm);
    }

    /** Like {@link #loadAnew}, but reads past the mapping, and always validates the structure. */
    Page loadCopy(long id, long hwm) {
        PageSource.Reader copying = (offset, length) -> {
            ByteBuffer copy = ByteBuffer.allocate(Math.toIntExact(length)).order(ByteOrder.LITTLE_ENDIAN);
            source.copy(offset, copy);
            return copy.clear();
        };
        Page page = load(copying, id, hwm, PageSource.COPIES, true);
        check(page, hwm);
        return page;
    }

    /** Checks a page that has been copied out of the file, and that the reader finds in that copy. */
    void checkCopy(long id, long hwm, PageSource.Reader copy) {
        var unused = load(copy, id, hwm, PageSource.COPIES, true);
    }

    private Page load(PageSource.Reader reader, long id, long hwm, int period, boolean checksSum) {
        try {
            Page page = read(reader, id, hwm);
            if (checksSum) {
                page.checkSum();
                recent.add(id, period);
            }
            if (!isChecked(id) || Page.HEADER_BYTES + page.count * Page.ELEMENT_BYTES > page.memory.capacity()) {
                check(page, hwm);
                markChecked(id);
            }
            if (period != PageSource.COPIES) page.checked(this, period);
            return page;
        } catch (BoltException e) {
            throw damaged(e);
        }
    }

    private Page read(PageSource.Reader reader, long id, long hwm) {
        if (id < 2 || id >= hwm) throw BoltException.corrupt(id, "is referenced but lies outside 2.." + hwm);
        ByteBuffer memory = bytes(reader, id * pageSize, pageSize);
        long header = memory.getLong(8); // flags, count and overflow
        int overflow = (int) (header >>> 32);
        checkHeader(memory.getLong(0), header, id, hwm);
        int span = 1 + overflow;
        if (overflow != 0) memory = bytes(reader, id * pageSize, (long) span * pageSize);
        return new Page(memory, 0, id, (header & 0xffff) == Page.LEAF, (int) header >>> 16, span);
    }

    /** Whether a mapped page was checked a moment ago, and has not been evicted since. */
    boolean isRecent(long id) {
        return recent.has(id, source.period());
    }

    /** See {@link Page#recheck}. */
    void recheck(Page page, int checkedIn) {
        int period = source.period();
        if (period == checkedIn) return;
        try {
            page.checkSum();
        } catch (BoltException e) {
            throw damaged(e);
        }
        page.checked(this, period);
    }

    /** Keeps a failure for {@link #damage} if it shows a damaged page, and returns it. */
    BoltException damaged(BoltException failure) {
        if (failure.kind() == BoltException.Kind.CORRUPT_PAGE) damage.set(failure);
        return failure;
    }

    /** The damaged page that was met last. */
    @Nullable
    BoltException damage() {
        return damage.get();
    }

    /** Forgets this damage, unless more has been met since. */
    void forget(@Nullable BoltException old) {
        var unused = damage.compareAndSet(old, null);
    }

    /**
     * Validates a page's elements, even if they were validated before.
     *
     * @throws BoltException if they are invalid
     */
    void check(Page page, long hwm) {
        PageCheck check = Objects.requireNonNullElseGet(idle.getAndSet(null), PageCheck::new);
        page.plain = !check.check(page, (long) page.span * pageSize, page.id, hwm);
        idle.set(check);
    }

    /** Raw bytes of the file within the committed length. */
    ByteBuffer bytes(long offset, long length) {
        return bytes(lasting, offset, length);
    }

    private ByteBuffer bytes(PageSource.Reader reader, long offset, long length) {
        try {
            return reader.read(offset, length);
        } catch (IOException e) {
            throw BoltException.disk("read of page " + offset / pageSize, e);
        }
    }

    /** See {@link PageSource#copy}. */
    void copy(long offset, ByteBuffer target) {
        try {
            source.copy(offset, target);
        } catch (IOException e) {
            throw BoltException.disk("read of page " + offset / pageSize, e);
        }
    }

    /** The number of pages that a branch or leaf claims to span. Reads only its first page, and validates nothing. */
    long span(long id) {
        return 1 + Integer.toUnsignedLong(bytes(id * pageSize, pageSize).getInt(12));
    }

    /** Whether {@link #load} would not wait for the disk. A page that was read a moment ago needs no question. */
    boolean isCached(long id) {
        if (isRecent(id)) return true;
        if (!isCached(id, 1)) return false;
        long span = span(id);
        return span == 1 || isCached(id, span);
    }

    boolean isCached(long id, long count) {
        return source.isCached(id * pageSize, count * pageSize);
    }

    void prefetch(long id, long count) {
        source.prefetch(id * pageSize, count * pageSize);
    }

    void evict(long id, long count) {
        source.evict(id * pageSize, count * pageSize);
        recent.remove(id, count);
    }

    /** Turns the kernel's read-ahead off, and {@link Prefetch} on. */
    void scattered() {
        scattered = true;
        source.scattered();
    }

    boolean isScattered() {
        return scattered;
    }

    /** Marks these pages as unvalidated, since their contents are changing. */
    void written(long id, int span) {
        recent.remove(id, span);
        AtomicLongArray bits = checked;
        for (long page = id; page < id + span && page >>> 6 < bits.length(); page++) {
            bits.getAndAccumulate((int) (page >>> 6), ~(1L << page), (now, mask) -> now & mask);
        }
    }

    /** Grows the validation bitmap to cover pages below {@code hwm}. */
    void reserve(long hwm) {
        recent.reserve(hwm);
        AtomicLongArray bits = checked;
        int words = Math.toIntExact((hwm >>> 6) + 1);
        if (words <= bits.length()) return;
        AtomicLongArray longer = new AtomicLongArray(Math.max(words, bits.length() * 2));
        for (int word = 0; word < bits.length(); word++) longer.setPlain(word, bits.get(word));
        checked = longer;
    }

    private static void checkHeader(long self, long header, long id, long hwm) {
        if (self != id) throw BoltException.corrupt(id, "self identifies as " + Long.toUnsignedString(self));
        int flags = (int) header & 0xffff;
        if (flags != Page.BRANCH && flags != Page.LEAF) {
            throw BoltException.corrupt(id, "has unexpected type/flags: " + Integer.toHexString(flags));
        }
        long overflow = header >>> 32;
        if (id + overflow >= hwm || overflow == Integer.MAX_VALUE) {
            throw BoltException.corrupt(id, "overflows by " + overflow + " pages past " + hwm);
        }
    }

    private boolean isChecked(long id) {
        AtomicLongArray bits = checked;
        int word = (int) (id >>> 6);
        return word < bits.length() && (bits.get(word) >>> id & 1) != 0;
    }

    private void markChecked(long id) {
        AtomicLongArray bits = checked;
        int word = (int) (id >>> 6);
        if (word < bits.length()) bits.getAndAccumulate(word, 1L << id, (now, bit) -> now | bit);
    }
}
