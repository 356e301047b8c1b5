package io.binnacle.base;

import java.util.Random;

/**
 * The seed and the length of every random test. Both are fixed, so that a build does not depend on luck, unless
 * {@code -Dtest.seed} or {@code -Dtest.count} says otherwise.
 */
public final class Seed {
    private static final long USUAL = 1;

    private Seed() {}

    /** The seed, which is printed with the name of the class that asks. */
    public static long value() {
        String given = System.getProperty("test.seed");
        long seed = given == null ? USUAL : Long.parseLong(given);
        System.out.println(caller() + ": -Dtest.seed=" + seed);
        return seed;
    }

    /** A generator that starts from {@link #value}. */
    public static Random random() {
        return new Random(value());
    }

    public static int count(int usual) {
        String given = System.getProperty("test.count");
        return given == null ? usual : Integer.parseInt(given);
    }

    /** The number of cases to try, which is larger under {@code bin/test --random}. */
    public static int count(int usual, int inLongRun) {
        return count(Boolean.getBoolean("test.long") ? inLongRun : usual);
    }

    private static String caller() {
        String name = StackWalker.getInstance()
                .walk(frames -> frames.map(StackWalker.StackFrame::getClassName)
                        .filter(each -> !each.equals(Seed.class.getName()))
                        .findFirst())
                .orElseThrow();
        return name.substring(name.lastIndexOf('.') + 1);
    }
}
