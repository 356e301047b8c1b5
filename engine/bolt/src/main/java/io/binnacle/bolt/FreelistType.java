package io.binnacle.bolt;

/**
 * bbolt's strategies for choosing free pages. The file format is the same for both.
 *
 * <p>bbolt's hash map takes a span of the exact size, or else any larger one, in Go map order. That varies from run to
 * run, so there is no behaviour to reproduce. Both types here take the lowest fit, which matches bbolt's array type
 * exactly, is deterministic, and keeps the end of the file free for truncation.
 */
public enum FreelistType {
    /** Lowest first fit, as in bbolt. */
    ARRAY,
    /** Accepted for compatibility; behaves like {@link #ARRAY}. */
    HASHMAP
}
