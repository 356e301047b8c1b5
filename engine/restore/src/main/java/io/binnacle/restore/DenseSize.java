package io.binnacle.restore;

import io.binnacle.bolt.BoltOptions;

/** Estimates the room that records take in a new database, where a leaf holds two or as many as fit in a page. */
final class DenseSize {
    private static final int LEAF_HEADER_BYTES = 16 + BoltOptions.defaults().gapBytes();
    private static final int RECORD_HEADER_BYTES = 16;

    private final int pageSize;
    private long closedBytes;
    private long leafBytes = LEAF_HEADER_BYTES;
    private int leafRecords;

    DenseSize(int pageSize) {
        this.pageSize = pageSize;
    }

    /** Adds the next record, by the length of its key and value together. */
    void add(int length) {
        if (leafRecords >= 2 && leafBytes + RECORD_HEADER_BYTES + length > pageSize) {
            closedBytes = bytes();
            leafBytes = LEAF_HEADER_BYTES;
            leafRecords = 0;
        }
        leafBytes += RECORD_HEADER_BYTES + length;
        leafRecords++;
    }

    long bytes() {
        return closedBytes + Math.ceilDiv(leafBytes, pageSize) * pageSize;
    }
}
