package io.binnacle.jsonapi;

import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.api.wire.Wire;
import io.binnacle.base.Bytes;
import java.util.Arrays;

/**
 * Writes nested messages whose lengths are unknown until they close. All length prefixes are inserted in one final
 * pass, so no byte is moved twice regardless of nesting depth. Single-use and confined to one thread.
 */
final class NestedWriter {

    private final ProtoWriter fields = new ProtoWriter(256);
    private int[] starts = new int[8]; // content start offsets, ascending
    private int[] lengths = new int[8]; // content lengths, including nested length prefixes
    private int[] within = new int[8]; // bytes used by nested length prefixes
    private int messages;
    private int[] opened = new int[8]; // open messages, innermost last
    private int depth;
    private int outermost; // bytes used by top-level and nested length prefixes

    /** The writer for non-message fields. */
    ProtoWriter fields() {
        return fields;
    }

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

    /** Closes the innermost message. */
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

    /** Returns the complete output. */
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
