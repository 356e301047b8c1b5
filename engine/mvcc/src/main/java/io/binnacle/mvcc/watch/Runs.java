package io.binnacle.mvcc.watch;

import java.util.Arrays;

/** Ascending numbers, stored as runs of consecutive values. Not thread-safe. */
final class Runs {

    /** The inclusive start and exclusive end of each run, interleaved. */
    private int[] bounds = new int[2];

    private int count;
    private int size;

    /** Adds a number, which must be greater than all previous ones. */
    void add(int number) {
        size++;
        if (count > 0 && bounds[2 * count - 1] == number) {
            bounds[2 * count - 1]++;
            return;
        }
        if (2 * count == bounds.length) bounds = Arrays.copyOf(bounds, 2 * bounds.length);
        bounds[2 * count] = number;
        bounds[2 * count + 1] = number + 1;
        count++;
    }

    void clear() {
        count = 0;
        size = 0;
    }

    /** How many numbers there are. */
    int size() {
        return size;
    }

    int count() {
        return count;
    }

    /** The first number of a run. */
    int from(int run) {
        return bounds[2 * run];
    }

    /** The exclusive end of a run. */
    int to(int run) {
        return bounds[2 * run + 1];
    }
}
