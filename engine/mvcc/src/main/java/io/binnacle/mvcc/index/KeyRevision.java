package io.binnacle.mvcc.index;

/**
 * The index data for one revision of one key. This is a mutable holder, reused across keys on hot paths.
 *
 * <p>Packed into {@value #LONGS} longs: {@code main}, {@code create}, {@code version}, and, from the top bit down,
 * tombstone (1 bit), sub (31), leased (1), length (31).
 */
public final class KeyRevision {

    /** Longs per packed revision. */
    static final int LONGS = 4;

    /** In place of the last visible sub-revision: all changes of the transaction are visible. */
    public static final int ALL_SUBS = Integer.MAX_VALUE;

    private static final int LENGTH_MASK = 0x7fffffff;

    private long main;
    private long create;
    private long version;
    private long tail;

    public KeyRevision() {}

    /** The revision of the transaction that made the change. */
    public long main() {
        return main;
    }

    /** The zero-based position of the change within its transaction. */
    public int sub() {
        return (int) (tail >>> 32) & LENGTH_MASK;
    }

    /** The revision that began the generation; 0 on a tombstone. */
    public long create() {
        return create;
    }

    /** The number of puts in the generation so far; 0 on a tombstone. */
    public long version() {
        return version;
    }

    /** The size in bytes of the stored, encoded {@code KeyValue}. */
    public int length() {
        return (int) tail & LENGTH_MASK;
    }

    /** Whether the stored {@code KeyValue} has a lease. */
    public boolean leased() {
        return (int) tail < 0;
    }

    /** Whether the change deleted the key. */
    public boolean tombstone() {
        return tail < 0;
    }

    /** Whether this change came no later than change {@code lastSub} of transaction {@code at}. */
    boolean isUpTo(long at, int lastSub) {
        return main < at || (main == at && sub() <= lastSub);
    }

    public KeyRevision put(long newMain, int sub, long newCreate, long newVersion, int length, boolean leased) {
        main = newMain;
        create = newCreate;
        version = newVersion;
        tail = (long) sub << 32 | (leased ? 0x80000000L : 0) | length;
        return this;
    }

    public KeyRevision tombstone(long newMain, int sub) {
        put(newMain, sub, 0, 0, 0, false);
        tail |= Long.MIN_VALUE;
        return this;
    }

    public KeyRevision copy() {
        KeyRevision copy = new KeyRevision();
        copy.main = main;
        copy.create = create;
        copy.version = version;
        copy.tail = tail;
        return copy;
    }

    /** Sets every field to zero. */
    KeyRevision blank() {
        return put(0, 0, 0, 0, 0, false);
    }

    KeyRevision read(long[] from, int slot) {
        int at = slot * LONGS;
        main = from[at];
        create = from[at + 1];
        version = from[at + 2];
        tail = from[at + 3];
        return this;
    }

    /** Whether the packed revision deleted the key. */
    static boolean tombstone(long[] revisions, int slot) {
        return revisions[slot * LONGS + 3] < 0;
    }

    static boolean leased(long[] revisions, int slot) {
        return (int) revisions[slot * LONGS + 3] < 0;
    }

    /** The main revision of a packed entry. */
    static long main(long[] revisions, int slot) {
        return revisions[slot * LONGS];
    }

    void write(long[] to, int slot) {
        int at = slot * LONGS;
        to[at] = main;
        to[at + 1] = create;
        to[at + 2] = version;
        to[at + 3] = tail;
    }
}
