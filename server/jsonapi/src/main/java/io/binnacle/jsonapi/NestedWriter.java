package io.binnacle.jsonapi;

import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.api.wire.Wire;
import io.binnacle.base.Bytes;
import java.util.Arrays;

/**
 * Writes messages within messages whose lengths are known only at their ends. The lengths are put in at the very end,
 * in one pass: however deeply a request nests, no byte is moved twice. Owned by one thread, used once.
 */
final class NestedWriter {

    private final ProtoWriter fields = new ProtoWriter(256);
    private int[] starts = new int[8]; // where the contents begin, in order
    private int[] lengths = new int[8]; // of the contents, the lengths within them counted
    private int[] within = new int[8]; // bytes that the lengths within take
    private int messages;
    private int[] opened = new int[8]; // which are open, innermost last
    private int depth;
    private int outermost; // bytes that the lengths of the outermost take, with those within

    /** Where fields go that are not messages. */
    ProtoWriter fields() {
        return fields;
    }

    /** A message begins. */
    void open(int field) {
        fields.tag(field, Wire.BYTES);
        if (messages == starts.length) {
            starts = Arrays.copyOf(starts, 2 * messages);
            lengths = Arrays.copyOf(lengths, 2 * messages);
            within = Arrays.copyOf(within, 2 * messages);
        }
        if (depth == opened.length) opened = Arrays.copyOf(opened, 2 * depth);
        starts[messages] = fields.length();
        opened[depth++] = messages++;
    }

    /** The innermost message ends. */
    void close() {
        int message = opened[--depth];
        int length = fields.length() - starts[message] + within[message];
        lengths[message] = length;
        int taken = within[message] + Wire.sizeOfVarint(length);
        if (depth == 0) {
            outermost += taken;
        } else {
            within[opened[depth - 1]] += taken;
        }
    }

    /** All that was written. */
    Bytes take() {
        if (messages == 0) return fields.take();
        ProtoWriter whole = new ProtoWriter(fields.length() + outermost);
        Bytes written = Bytes.of(fields.array(), 0, fields.length());
        int done = 0;
        for (int message = 0; message < messages; message++) {
            whole.raw(written.slice(done, starts[message]));
            whole.varint(lengths[message]);
            done = starts[message];
        }
        whole.raw(written.slice(done, written.length()));
        return whole.take();
    }
}
