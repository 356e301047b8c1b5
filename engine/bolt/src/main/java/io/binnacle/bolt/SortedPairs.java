package io.binnacle.bolt;

import io.binnacle.base.Bytes;

/** Immutable pairs in ascending order of their keys, which need not be in memory until they are asked for. */
public interface SortedPairs {

    int count();

    Bytes key(int index);

    Bytes value(int index);

    /** The length of {@link #value}. */
    int valueLength(int index);
}
