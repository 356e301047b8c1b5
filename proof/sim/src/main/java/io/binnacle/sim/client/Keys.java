package io.binnacle.sim.client;

import com.google.protobuf.ByteString;
import java.util.SplittableRandom;
import java.util.TreeSet;

/**
 * The sorted keys that all clients contend for. Some clusters get only a few; others get more than fit in several index
 * leaves.
 */
final class Keys {

    private static final int HOT = 6;
    private static final int LONG_BYTES_MAX = 3000;
    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

    private final ByteString[] keys;

    /** Generates a random number of keys. */
    Keys(SplittableRandom random) {
        int count = random.nextInt(3) == 0 ? 24 : 24 + random.nextInt(377);
        TreeSet<ByteString> sorted = new TreeSet<>(ByteString.unsignedLexicographicalComparator());
        while (sorted.size() < count) sorted.add(made(random, sorted.size()));
        keys = sorted.toArray(ByteString[]::new);
    }

    /** Mostly short words; some extend another key, contain arbitrary bytes, or are long. */
    private static ByteString made(SplittableRandom random, int number) {
        ByteString word = ByteString.copyFromUtf8("k" + number / 100 + number / 10 % 10 + number % 10);
        int kind = random.nextInt(40);
        if (kind > 4) return word;
        byte[] more = new byte[1 + random.nextInt(kind == 0 ? LONG_BYTES_MAX : 3)];
        if (kind != 1) random.nextBytes(more);
        if (kind == 4) more[0] |= (byte) 0x80; // keeps other client kinds' keys below all these ranges
        ByteString any = ByteString.copyFrom(more);
        return kind == 4
                ? any.concat(word)
                : ByteString.copyFromUtf8("k0").concat(any).concat(word);
    }

    /** A half-open range of keys. */
    record Range(ByteString from, ByteString to) {}

    int count() {
        return keys.length;
    }

    /** The index of a random key, biased toward a few hot keys. */
    int place(SplittableRandom random) {
        return random.nextInt(random.nextBoolean() ? keys.length : HOT);
    }

    ByteString key(SplittableRandom random) {
        return keys[place(random)];
    }

    /** The key at an index, wrapping around at the end. */
    ByteString at(int place) {
        return keys[place % keys.length];
    }

    /** A random range: a few adjacent keys, or everything from some key on. */
    Range range(SplittableRandom random) {
        int from = random.nextInt(keys.length - 1);
        if (random.nextInt(4) == 0) return new Range(keys[from], ZERO);
        int length = random.nextInt(8) == 0 ? keys.length : 8;
        return new Range(keys[from], keys[from + 1 + random.nextInt(Math.min(length, keys.length - 1 - from))]);
    }
}
