package io.binnacle.prove.extremes;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.DynamicMessage;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * Generates extreme field values, mixed with a few ordinary ones so that requests hit existing state. Uses a single
 * random source. Not thread-safe.
 */
final class ExtremeValues {
    private static final int DEPTH_MAX = 5;
    private static final int FIELDS_MAX = 400;
    /** Longer than any key that the database file can hold. */
    private static final int TEXT_MAX = 40_000;
    /** A length that etcd survives when a name becomes a database key. */
    private static final int TEXT_MAX_OF_ETCD = 30_000;

    private static final int LONG_BYTES = 1_000_000;
    private static final int MANY = 300;
    private static final int DEEP = 12_000;
    /** The nesting depth to which non-key requests are parsed. */
    private static final int UNKNOWN_DEPTH_MAX = 90;
    /** The id of a member with the recorded identity. */
    private static final long OWN_ID = 0x8e9e05c52164694dL;

    /** Members dial the URLs they are given, so each of these is either local or impossible to dial. */
    private static final List<String> TEXTS = List.of(
            "",
            " ",
            "a",
            "b",
            "c",
            "user",
            "role",
            "3.6.0",
            "3.7",
            "99999999999999999999.0",
            "\u0000",
            "\u007f",
            "\r\n",
            "\ud83d\ude00",
            "%zz",
            "%s%n{}",
            "../..",
            "http://127.0.0.1:1",
            "http://127.0.0.1:66000",
            "http://:1/%zz",
            "http://[::1",
            "http://[::1]:x",
            "http://fd00:20::2:2380",
            "unix://",
            "unix:///tmp",
            "http://127.0.0.1:1/path?x#y",
            "http://a b:1",
            "http://u:p@127.0.0.1:1",
            "HTTP://127.0.0.1:1",
            "://",
            "//",
            "http:",
            "http://\u007f:1",
            "http://127.0.0.1:99999999999",
            "http://" + "x".repeat(300),
            "\"\\",
            "<&>",
            "true",
            "-1",
            "root\u0000");

    private static final long[] NUMBERS = {
        0,
        1,
        -1,
        2,
        3,
        7,
        100,
        127,
        128,
        1_000,
        65_536,
        Integer.MAX_VALUE,
        Integer.MIN_VALUE,
        1L << 31,
        1L << 32,
        9_000_000_000L,
        9_000_000_001L,
        1L << 53,
        Long.MAX_VALUE,
        Long.MIN_VALUE,
        Long.MAX_VALUE - 1,
        OWN_ID,
    };

    private final Random random;
    private final boolean alone;
    private final int textMax;
    private final Map<Descriptor, List<Integer>> loops = new HashMap<>();

    /**
     * {@code alone} means that the values are not also sent to real etcd, which crashes on some of them and parses
     * unknown groups at any depth.
     */
    ExtremeValues(Random random, boolean alone) {
        this.random = random;
        this.alone = alone;
        this.textMax = alone ? TEXT_MAX : TEXT_MAX_OF_ETCD;
    }

    /** A message with a random subset of its fields set. */
    DynamicMessage message(Descriptor type) {
        return message(type, 0, new int[] {FIELDS_MAX});
    }

    private DynamicMessage message(Descriptor type, int depth, int[] left) {
        DynamicMessage.Builder made = DynamicMessage.newBuilder(type);
        for (FieldDescriptor field : type.getFields()) {
            boolean inner = field.getJavaType() == JavaType.MESSAGE;
            if (left[0]-- <= 0 || random.nextInt(3) == 0 || (inner && depth == DEPTH_MAX)) continue;
            if (field.isRepeated()) {
                for (int count = count(inner); count > 0 && left[0] > 0; count--) {
                    made.addRepeatedField(field, value(field, depth, left));
                }
            } else {
                made.setField(field, value(field, depth, left));
            }
        }
        return made.build();
    }

    private int count(boolean messages) {
        return random.nextInt(40) == 0 ? MANY : random.nextInt(messages ? 3 : 4);
    }

    private Object value(FieldDescriptor field, int depth, int[] left) {
        return switch (field.getJavaType()) {
            case INT -> (int) number();
            case LONG -> number();
            case FLOAT -> (float) number();
            case DOUBLE -> (double) number();
            case BOOLEAN -> random.nextBoolean();
            case STRING -> isSecret(field) ? ExtremesProof.SECRET + text() : text();
            case BYTE_STRING ->
                isSecret(field) ? ByteString.copyFromUtf8(ExtremesProof.SECRET).concat(bytes()) : bytes();
            case ENUM -> element(field);
            case MESSAGE -> message(field.getMessageType(), depth + 1, left);
        };
    }

    /** Half of the values and passwords are marked, so that the others can still be empty. */
    private boolean isSecret(FieldDescriptor field) {
        return alone && field.getName().matches("value|password|hashedPassword") && random.nextBoolean();
    }

    private EnumValueDescriptor element(FieldDescriptor field) {
        List<EnumValueDescriptor> known = field.getEnumType().getValues();
        if (alone && random.nextInt(8) == 0) {
            return field.getEnumType().findValueByNumberCreatingIfUnknown((int) number());
        }
        return known.get(random.nextInt(known.size()));
    }

    /** An arithmetic edge case, or a small number. */
    long number() {
        return random.nextInt(3) == 0 ? random.nextInt(20) : NUMBERS[random.nextInt(NUMBERS.length)];
    }

    /** A string that is short, unusual or very long. */
    String text() {
        return switch (random.nextInt(60)) {
            case 0 -> "x".repeat(textMax);
            case 1 -> "é".repeat(textMax / 2);
            case 2 -> String.valueOf((char) random.nextInt(0xd800)).repeat(1 + random.nextInt(80));
            default -> any(TEXTS);
        };
    }

    private ByteString bytes() {
        byte[] made = switch (random.nextInt(100)) {
            case 0 -> new byte[LONG_BYTES];
            case 1 -> new byte[textMax];
            case 2, 3, 4, 5, 6, 7, 8, 9 -> new byte[random.nextInt(3)];
            case 10, 11, 12, 13, 14 -> noise(random.nextInt(300));
            default -> new byte[] {'k', (byte) ('0' + random.nextInt(10))};
        };
        return ByteString.copyFrom(made);
    }

    byte[] noise(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    <T> T any(List<T> of) {
        return of.get(random.nextInt(of.size()));
    }

    /** True once in {@code times} on average. */
    boolean seldom(int times) {
        return random.nextInt(times) == 0;
    }

    /**
     * Encodes a message, occasionally with content no real sender would produce: unknown groups, the type nested in
     * itself, or mutated bytes.
     */
    byte[] encoded(DynamicMessage message) {
        byte[] plain = message.toByteArray();
        return switch (random.nextInt(100)) {
            case 0 -> joined(plain, groups(1 + random.nextInt(alone ? DEEP : UNKNOWN_DEPTH_MAX)));
            case 1 -> nested(message.getDescriptorForType(), 1 + random.nextInt(DEEP));
            case 2, 3 -> {
                if (plain.length > 0) plain[random.nextInt(plain.length)] = (byte) random.nextInt(256);
                yield plain;
            }
            case 4 -> joined(plain, noise(random.nextInt(20)));
            default -> plain;
        };
    }

    static byte[] joined(byte[] first, byte[] second) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        all.writeBytes(first);
        all.writeBytes(second);
        return all.toByteArray();
    }

    /** Nested groups with field number 99. */
    private static byte[] groups(int levels) {
        byte[] bytes = new byte[4 * levels];
        for (int at = 0; at < levels; at++) {
            bytes[2 * at] = (byte) 0x9b;
            bytes[2 * at + 1] = 0x06;
            bytes[2 * (levels + at)] = (byte) 0x9c;
            bytes[2 * (levels + at) + 1] = 0x06;
        }
        return bytes;
    }

    /** The type nested in itself to the given depth; empty if that is impossible. */
    private byte[] nested(Descriptor type, int levels) {
        List<Integer> way = loops.computeIfAbsent(type, ExtremeValues::wayBack);
        if (way.isEmpty()) return new byte[0];
        // Written backwards from the inside out, so that each level costs only its own few bytes.
        byte[] room = new byte[levels * way.size() * 8];
        int start = room.length;
        for (int level = 0; level < levels; level++) {
            for (int at = way.size() - 1; at >= 0; at--) {
                start = before(room, start, room.length - start);
                start = before(room, start, way.get(at) << 3 | 2);
            }
        }
        return Arrays.copyOfRange(room, start, room.length);
    }

    /** Writes a varint that ends at {@code end} and returns its start offset. */
    private static int before(byte[] room, int end, int value) {
        int length = 1;
        for (int rest = value >>> 7; rest != 0; rest >>>= 7) length++;
        for (int at = 0; at < length; at++) {
            room[end - length + at] = (byte) ((value >>> (7 * at) & 0x7f) | (at < length - 1 ? 0x80 : 0));
        }
        return end - length;
    }

    /** The field numbers on the shortest path from a type back to itself; empty if there is no such path. */
    private static List<Integer> wayBack(Descriptor type) {
        record Step(Descriptor at, int field, @Nullable Step from) {}
        ArrayDeque<Step> open = new ArrayDeque<>(List.of(new Step(type, 0, null)));
        Map<Descriptor, Boolean> seen = new HashMap<>();
        while (!open.isEmpty()) {
            Step step = open.remove();
            for (FieldDescriptor field : step.at.getFields()) {
                if (field.getJavaType() != JavaType.MESSAGE) continue;
                Step next = new Step(field.getMessageType(), field.getNumber(), step);
                if (next.at.equals(type)) {
                    List<Integer> way = new ArrayList<>();
                    for (@Nullable Step back = next; back != null && back.from != null; back = back.from) {
                        way.addFirst(back.field);
                    }
                    return Collections.unmodifiableList(way);
                }
                if (seen.putIfAbsent(next.at, true) == null) open.add(next);
            }
        }
        return List.of();
    }
}
