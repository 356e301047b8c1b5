package io.binnacle.bench.load;

import com.google.protobuf.MessageLite;
import io.binnacle.api.kv.Compare;
import io.binnacle.api.kv.Op;
import io.binnacle.api.kv.Put;
import io.binnacle.api.kv.Range;
import io.binnacle.api.kv.Txn;
import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.base.Bytes;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * An encoded request whose key contains a variable number: a caller-supplied prefix followed by {@value #DIGITS}
 * decimal digits. Immutable.
 */
public final class Request {

    private static final int DIGITS = 10;
    private static final int LINE_BYTES = 64;
    private static final int FIELD_BYTES = 16;
    private static final int COMPARE_GREATER = 1;
    private static final int COMPARE_VERSION = 0;
    private static final int VERSION_OPERAND = 4;

    private final Method method;
    private final byte[] message;
    /** The offset of the digits in each numbered key. */
    private final int[] digitsAt;

    /** How many bytes at the end of the message are a value that differs from key to key. */
    private final int varyingBytes;

    private Request(Method method, Bytes message, int... digitsAt) {
        this(method, 0, message, digitsAt);
    }

    private Request(Method method, int varyingBytes, Bytes message, int... digitsAt) {
        this.varyingBytes = varyingBytes;
        this.method = method;
        this.message = message.toByteArray();
        this.digitsAt = digitsAt;
    }

    /** A put of a value of this size to the prefix's key 0. */
    public static Request put(String prefix, int valueBytes) {
        return withNumber(Method.PUT, new Put(key(prefix, 0), value(valueBytes), 0, false, false, false), prefix);
    }

    /** A transaction that puts this many keys: the prefix's key 0, and others that begin with it. */
    public static Request putMany(String prefix, int keys, int valueBytes, long lease) {
        Bytes first = key(prefix, 0);
        Bytes value = value(valueBytes);
        List<Op> puts = IntStream.range(0, keys)
                .<Op>mapToObj(
                        at -> new Put(at == 0 ? first : first.append((byte) at), value, lease, false, false, false))
                .toList();
        return withNumber(Method.TXN, new Txn(List.of(), puts, List.of()), prefix);
    }

    /** The same with a text in which each key has some fields of its own, so that a store compresses six times. */
    public static Request putObject(String prefix, int valueBytes) {
        byte[] text = value(valueBytes).toByteArray();
        for (int at = 0; at < text.length; at++) text[at] = (byte) ('a' + Math.floorMod(text[at], 26));
        Request put = withNumber(Method.PUT, new Put(key(prefix, 0), Bytes.of(text), 0, false, false, false), prefix);
        return new Request(Method.PUT, valueBytes, Bytes.of(put.message), put.digitsAt);
    }

    /** A get of the prefix's key 0. */
    public static Request get(String prefix, boolean serializable) {
        return withNumber(Method.RANGE, range(key(prefix, 0), Bytes.EMPTY, serializable, false), prefix);
    }

    /** Reads every pair under the prefix as a stream. */
    public static Request stream(String prefix) {
        Bytes start = Bytes.utf8(prefix);
        return new Request(
                Method.RANGE_STREAM,
                range(start, Range.prefixEnd(start), false, false).encoded());
    }

    /** Reads this many pairs under the prefix, from its key 0 on. */
    public static Request page(String prefix, int pairs) {
        Bytes end = Range.prefixEnd(Bytes.utf8(prefix));
        return withNumber(
                Method.RANGE, new Range(key(prefix, 0), end, pairs, 0, 0, 0, false, false, false, 0, 0, 0, 0), prefix);
    }

    /** Counts one absent key, which gives the smallest possible response. Its header carries the revision. */
    public static Request probe() {
        return new Request(
                Method.RANGE,
                range(Bytes.utf8("\u0001"), Bytes.EMPTY, false, true).encoded());
    }

    /** A Kubernetes-style update: puts the prefix's key 0 if it exists, and otherwise reads it. */
    public static Request guardedUpdate(String prefix, int valueBytes) {
        Bytes key = key(prefix, 0);
        Compare exists =
                new Compare(COMPARE_GREATER, COMPARE_VERSION, key, VERSION_OPERAND, 0, Bytes.EMPTY, Bytes.EMPTY);
        return withNumber(
                Method.TXN,
                new Txn(
                        List.of(exists),
                        List.of(new Put(key, value(valueBytes), 0, false, false, false)),
                        List.of(range(key, Bytes.EMPTY, false, false))),
                prefix);
    }

    /** A request without a numbered key. */
    public static Request of(Method method, MessageLite.Builder message) {
        return new Request(method, Bytes.of(message.build().toByteArray()));
    }

    /** A request whose first fields, if it has any, are numbers such as a revision. */
    public static Request ofNumbers(Method method, long... numbers) {
        ProtoWriter writer = new ProtoWriter(32);
        for (int at = 0; at < numbers.length; at++) writer.varintField(at + 1, numbers[at]);
        return new Request(method, writer.take());
    }

    /** Creates a watcher on all keys under the prefix, which may ask for previous values as Kubernetes does. */
    public static Request watch(String prefix, boolean previous) {
        return watch(prefix, previous, 0);
    }

    /** The same from this revision on. */
    public static Request watch(String prefix, boolean previous, long startRevision) {
        ProtoWriter writer = new ProtoWriter(64);
        int create = writer.begin(1);
        writer.bytesField(1, Bytes.utf8(prefix));
        writer.bytesField(2, Range.prefixEnd(Bytes.utf8(prefix)));
        writer.unlessZero(3, startRevision);
        if (previous) writer.varintField(6, 1);
        writer.end(create);
        return new Request(Method.WATCH, writer.take());
    }

    public Method method() {
        return method;
    }

    /** The encoded message. Must not be modified. */
    byte[] message() {
        return message;
    }

    /**
     * The message with the given number, 0 to 10^10 - 1, in its key; the original message if it has no numbered key.
     */
    public byte[] message(long number) {
        if (digitsAt.length == 0) return message;
        byte[] copy = message.clone();
        for (int first : digitsAt) {
            long rest = number;
            for (int at = first + DIGITS - 1; at >= first; at--) {
                copy[at] = (byte) ('0' + rest % 10);
                rest /= 10;
            }
        }
        if (varyingBytes > 0) vary(copy, new SplittableRandom(number));
        return copy;
    }

    private void vary(byte[] copy, SplittableRandom random) {
        for (int line = copy.length - varyingBytes; line + LINE_BYTES <= copy.length; line += LINE_BYTES) {
            for (int at = 0; at < FIELD_BYTES; at++)
                copy[line + at] = (byte) Character.forDigit(random.nextInt(16), 16);
        }
    }

    /** The same request for the key with this number. */
    public Request at(long number) {
        return new Request(method, Bytes.of(message(number)), digitsAt);
    }

    /** The message with gRPC framing: a zero byte and a four-byte length. */
    byte[] framed() {
        java.nio.ByteBuffer frame = java.nio.ByteBuffer.allocate(5 + message.length);
        return frame.put((byte) 0).putInt(message.length).put(message).array();
    }

    /** Finds each mention of the prefix's key 0. */
    private static Request withNumber(Method method, Op op, String prefix) {
        Bytes message = op.encoded();
        Bytes key = key(prefix, 0);
        int[] digitsAt = IntStream.rangeClosed(0, message.length() - key.length())
                .filter(at -> message.slice(at, at + key.length()).equals(key))
                .map(at -> at + prefix.length())
                .toArray();
        return new Request(method, message, digitsAt);
    }

    private static Range range(Bytes key, Bytes end, boolean serializable, boolean countOnly) {
        return new Range(key, end, 0, 0, 0, 0, serializable, false, countOnly, 0, 0, 0, 0);
    }

    /** The key with this number. */
    public static Bytes key(String prefix, long number) {
        return Bytes.utf8(prefix + String.format("%0" + DIGITS + "d", number));
    }

    /** Bytes that do not compress away and are the same in every run. */
    public static Bytes value(int bytes) {
        byte[] value = new byte[bytes];
        new java.util.Random(bytes).nextBytes(value);
        return Bytes.of(value);
    }
}
