package io.binnacle.sim.client;

import com.google.protobuf.ByteString;
import java.util.SplittableRandom;
import java.util.TreeSet;

/**
 * The sorted keys that all clients contend for. Some clusters get only a few; others get more than fit in several index
 * leaves.
 */
final class Keys {

    private static final int LONG_BYTES_MAX = 3000;
    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

    private final ByteString[] keys;

    /** So many keys get half of all requests. The fewer they are, the longer their histories grow. */
    private final int hot;

    /** Generates a random number of keys. */
    Keys(SplittableRandom random) {
        int count = random.nextInt(3) == 0 ? 24 : 24 + random.nextInt(377);
        TreeSet<ByteString> sorted = new TreeSet<>(ByteString.unsignedLexicographicalComparator());
        while (sorted.size() < count) sorted.add(made(random, sorted.size()));
        keys = sorted.toArray(ByteString[]::new);
        hot = 1 << random.nextInt(4);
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

    int count() {
        return keys.length;
    }

    /** The index of a random key, biased toward a few hot keys. */
    int place(SplittableRandom random) {
        return random.nextInt(random.nextBoolean() ? keys.length : hot);
    }

    /** The key at an index, wrapping around at the end. */
    ByteString at(int place) {
        return keys[place % keys.length];
    }

    /** The end of a range that begins near this place: mostly close to it, and now and then before it or open. */
    ByteString end(int place, int openEvery, SplittableRandom random) {
        if (random.nextInt(openEvery) == 0) return ZERO;
        return at(place + random.nextInt(random.nextInt(8) == 0 ? keys.length : 8));
    }
}
