package io.binnacle.mvcc.index;

import io.binnacle.api.wire.Wire;

/**
 * Revisions of one key, newest first, each packed as its difference from the one before. An instance reads one array.
 *
 * <p>A revision is a byte of flags, the distance between the main revisions, and a varint for each field that an
 * ordinary update would not have left as it is. That is two to four bytes if the value keeps its length. The array
 * exists only in memory.
 */
final class Deltas {

    private static final int TOMBSTONE = 1;
    private static final int LEASED = 1 << 1;
    // The fields that follow.
    private static final int SUB = 1 << 2;
    private static final int CREATE = 1 << 3;
    private static final int VERSION = 1 << 4;
    private static final int LENGTH = 1 << 5;

    private final byte[] bytes;
    private int start;
    private int end;

    Deltas(byte[] bytes) {
        this.bytes = bytes;
    }

    /** Returns the deltas that lead from {@code from} to {@code to}, and then on through {@code rest}. */
    static byte[] prepend(KeyRevision from, KeyRevision to, byte[] rest) {
        int flags = (to.leased() ? LEASED : 0) | (to.sub() != from.sub() ? SUB : 0);
        if (to.tombstone()) {
            flags |= TOMBSTONE;
        } else {
            if (to.create() != from.create()) flags |= CREATE;
            if (to.version() != from.version() - 1) flags |= VERSION;
            if (to.length() != from.length()) flags |= LENGTH;
        }
        long distance = zigzag(from.main() - to.main());
        long age = to.main() - to.create();
        long growth = zigzag(to.length() - from.length());
        int length = 1 + Wire.sizeOfVarint(distance);
        if ((flags & SUB) != 0) length += Wire.sizeOfVarint(to.sub());
        if ((flags & CREATE) != 0) length += Wire.sizeOfVarint(age);
        if ((flags & VERSION) != 0) length += Wire.sizeOfVarint(to.version());
        if ((flags & LENGTH) != 0) length += Wire.sizeOfVarint(growth);

        byte[] all = new byte[length + rest.length];
        all[0] = (byte) flags;
        int at = write(all, 1, distance);
        if ((flags & SUB) != 0) at = write(all, at, to.sub());
        if ((flags & CREATE) != 0) at = write(all, at, age);
        if ((flags & VERSION) != 0) at = write(all, at, to.version());
        if ((flags & LENGTH) != 0) at = write(all, at, growth);
        System.arraycopy(rest, 0, all, at, rest.length);
        return all;
    }

    boolean hasNext() {
        return end < bytes.length;
    }

    /** Applies the next delta to a revision. */
    void next(KeyRevision revision) {
        start = end;
        int flags = bytes[end++];
        long main = revision.main() - signed(varint());
        int sub = (flags & SUB) != 0 ? (int) varint() : revision.sub();
        if ((flags & TOMBSTONE) != 0) {
            revision.tombstone(main, sub);
            return;
        }
        long create = (flags & CREATE) != 0 ? main - varint() : revision.create();
        long version = (flags & VERSION) != 0 ? varint() : revision.version() - 1;
        int length = revision.length() + ((flags & LENGTH) != 0 ? (int) signed(varint()) : 0);
        revision.put(main, sub, create, version, length, (flags & LEASED) != 0);
    }

    /** Applies one delta after another until the revision is at or below {@code at}; false if they end before. */
    boolean seek(long at, KeyRevision revision) {
        return seek(at, KeyRevision.ALL_SUBS, revision);
    }

    /** The same, but passes over the changes that transaction {@code at} made after {@code lastSub}. */
    boolean seek(long at, int lastSub, KeyRevision revision) {
        while (hasNext()) {
            next(revision);
            if (revision.isUpTo(at, lastSub)) return true;
        }
        return false;
    }

    /** The offset of the delta that was applied last. */
    int start() {
        return start;
    }

    /** The offset after it. */
    int end() {
        return end;
    }

    private long varint() {
        long value = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = bytes[end++];
            value |= (next & 0x7fL) << shift;
            if (next >= 0) return value;
        }
    }

    private static int write(byte[] to, int offset, long value) {
        int at = offset;
        long rest = value;
        for (; (rest & ~0x7fL) != 0; rest >>>= 7) to[at++] = (byte) (rest | 0x80);
        to[at] = (byte) rest;
        return at + 1;
    }

    private static long zigzag(long value) {
        return (value << 1) ^ (value >> 63);
    }

    private static long signed(long zigzag) {
        return (zigzag >>> 1) ^ -(zigzag & 1);
    }
}
