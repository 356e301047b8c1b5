package io.binnacle.bolt;

import io.binnacle.base.Bytes;

/** The pairs from {@code first} on, which follow a bucket's last key. Only one page of them is in memory at a time. */
record Appendix(SortedPairs pairs, int first) implements Elements {

    @Override
    public int count() {
        return pairs.count() - first;
    }

    @Override
    public Bytes key(int index) {
        return pairs.key(first + index);
    }

    @Override
    public long elementBytes(int index) {
        return Page.ELEMENT_BYTES + (long) key(index).length() + pairs.valueLength(first + index);
    }

    @Override
    public void write(PageSink sink, int from, int to, long id, int span) {
        Node leaf = new Node(true, to - from);
        for (int index = from; index < to; index++)
            leaf.insert(index - from, key(index), pairs.value(first + index), 0);
        leaf.write(sink, 0, to - from, id, span);
    }
}
