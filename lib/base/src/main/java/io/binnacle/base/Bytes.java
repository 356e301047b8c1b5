package io.binnacle.base;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Objects;

/**
 * An immutable slice of heap memory, used for keys, values and encoded messages.
 *
 * <p>Ordered like etcd keys: by unsigned bytes, with a prefix sorting first. The backing array is shared and never
 * copied implicitly. Passing an array to {@link #of(byte[])} transfers ownership, and the result of {@link #array()}
 * must not be modified. Thread-safe.
 */
public final class Bytes implements Comparable<Bytes> {

    public static final Bytes EMPTY = new Bytes(new byte[0], 0, 0);

    private final byte[] array;
    private final int offset;
    private final int length;

    private Bytes(byte[] array, int offset, int length) {
        this.array = array;
        this.offset = offset;
        this.length = length;
    }

    /** Takes ownership of the array; the caller must not modify it afterwards. */
    public static Bytes of(byte[] array) {
        return array.length == 0 ? EMPTY : new Bytes(array, 0, array.length);
    }

    /** Takes ownership of a range of the array; the caller must not modify that range afterwards. */
    public static Bytes of(byte[] array, int offset, int length) {
        Objects.checkFromIndexSize(offset, length, array.length);
        return length == 0 ? EMPTY : new Bytes(array, offset, length);
    }

    /** Copies the buffer's remaining bytes and advances its position to its limit. */
    public static Bytes copyOf(ByteBuffer source) {
        byte[] copy = new byte[source.remaining()];
        source.get(copy);
        return of(copy);
    }

    public static Bytes utf8(String text) {
        return of(text.getBytes(StandardCharsets.UTF_8));
    }

    public int length() {
        return length;
    }

    public boolean isEmpty() {
        return length == 0;
    }

    public byte at(int index) {
        return array[offset + Objects.checkIndex(index, length)];
    }

    /** Reads the big-endian long at the given index. */
    public long longAt(int index) {
        Objects.checkFromIndexSize(index, Long.BYTES, length);
        byte[] from = array;
        int at = offset + index;
        int high = from[at] << 24 | (from[at + 1] & 0xff) << 16 | (from[at + 2] & 0xff) << 8 | (from[at + 3] & 0xff);
        int low = from[at + 4] << 24 | (from[at + 5] & 0xff) << 16 | (from[at + 6] & 0xff) << 8 | (from[at + 7] & 0xff);
        return (long) high << 32 | Integer.toUnsignedLong(low);
    }

    /** The backing array, for codecs: read only, from {@link #offset()} for {@link #length()} bytes. */
    public byte[] array() {
        return array;
    }

    /** Where the slice begins in {@link #array()}. */
    public int offset() {
        return offset;
    }

    /** The slice [from, to) of this one, sharing its memory. */
    public Bytes slice(int from, int to) {
        Objects.checkFromToIndex(from, to, length);
        return from == 0 && to == length ? this : of(array, offset + from, to - from);
    }

    /** Copies all bytes to {@code target}, starting at {@code targetOffset}. */
    public void copyTo(byte[] target, int targetOffset) {
        System.arraycopy(array, offset, target, targetOffset, length);
    }

    public byte[] toByteArray() {
        return Arrays.copyOfRange(array, offset, offset + length);
    }

    /** A read-only buffer over the same memory. */
    public ByteBuffer asByteBuffer() {
        return ByteBuffer.wrap(array, offset, length).slice().asReadOnlyBuffer();
    }

    /** Returns a slice that retains no extra memory: this one, or a copy if the backing array is larger. */
    public Bytes compact() {
        return array.length == length ? this : of(toByteArray());
    }

    public Bytes append(byte last) {
        byte[] longer = Arrays.copyOfRange(array, offset, offset + length + 1);
        longer[length] = last;
        return of(longer);
    }

    public boolean startsWith(Bytes prefix) {
        return prefix.length <= length
                && Arrays.equals(
                        array,
                        offset,
                        offset + prefix.length,
                        prefix.array,
                        prefix.offset,
                        prefix.offset + prefix.length);
    }

    @Override
    public int compareTo(Bytes other) {
        return Arrays.compareUnsigned(
                array, offset, offset + length, other.array, other.offset, other.offset + other.length);
    }

    @Override
    public boolean equals(Object other) {
        return this == other || (other instanceof Bytes that && length == that.length && compareTo(that) == 0);
    }

    @Override
    public int hashCode() {
        int hash = 1;
        for (int at = offset; at < offset + length; at++) hash = 31 * hash + array[at];
        return hash;
    }

    /** Decodes the bytes as UTF-8, replacing malformed input. */
    public String toUtf8() {
        return new String(array, offset, length, StandardCharsets.UTF_8);
    }

    /** The bytes in lower-case hexadecimal, at most 64 of them. */
    @Override
    public String toString() {
        int shown = Math.min(length, 64);
        String hex = HexFormat.of().formatHex(array, offset, offset + shown);
        return shown == length ? hex : hex + "…(" + length + " bytes)";
    }
}
