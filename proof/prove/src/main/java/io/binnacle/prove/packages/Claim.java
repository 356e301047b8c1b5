package io.binnacle.prove.packages;

/** Ends the proof at the first thing that is not so. */
final class Claim {
    private Claim() {}

    static void that(boolean holds, String otherwise) {
        if (!holds) throw new IllegalStateException(otherwise);
    }

    static void equal(String what, String actual, String expected) {
        that(actual.strip().equals(expected), what + " should be \"" + expected + "\" but is \"" + actual + "\"");
    }

    static void contains(String what, String text, String... parts) {
        for (String part : parts) that(text.contains(part), what + " lacks \"" + part + "\":\n" + text);
    }
}
