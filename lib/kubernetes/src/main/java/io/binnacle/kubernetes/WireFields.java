package io.binnacle.kubernetes;

import io.binnacle.api.wire.ProtoFormatException;
import io.binnacle.api.wire.ProtoReader;
import io.binnacle.api.wire.Wire;
import io.binnacle.base.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The fields of one protobuf message, by number. A reader takes those that it understands, and what is left shows as
 * unknown. Confined to one thread.
 */
final class WireFields {

    /** One occurrence of a field: a number, or bytes. */
    record Value(int wireType, long number, Bytes bytes) {
        static final Value ZERO = new Value(Wire.BYTES, 0, Bytes.EMPTY);
    }

    private final Map<Integer, List<Value>> fields = new TreeMap<>();

    /** Throws {@link ProtoFormatException} unless the bytes are a message. */
    WireFields(Bytes message, DecodeBudget budget, int depth) throws Undecodable {
        ProtoReader reader = new ProtoReader(message);
        for (int tag; (tag = reader.next()) != 0; ) {
            budget.spend(depth);
            fields.computeIfAbsent(ProtoReader.field(tag), absent -> new ArrayList<>(1))
                    .add(read(reader, tag, message));
        }
    }

    private static Value read(ProtoReader reader, int tag, Bytes message) {
        int wireType = tag & 7;
        if (wireType == Wire.VARINT) return new Value(wireType, reader.varint(), Bytes.EMPTY);
        if (wireType == Wire.BYTES) return new Value(wireType, 0, reader.bytes());
        int from = reader.position() - message.offset();
        reader.skip(tag);
        return new Value(wireType, 0, message.slice(from, reader.position() - message.offset()));
    }

    /** Takes all values of a field, or none if one has another wire type. */
    List<Value> takeAll(int number, int wireType) {
        List<Value> values = fields.getOrDefault(number, List.of());
        for (Value value : values) {
            if (value.wireType() != wireType) return List.of();
        }
        fields.remove(number);
        return values;
    }

    /** Takes the only value of a field. If there are several, they are all left. */
    List<Value> takeOne(int number, int wireType) {
        return fields.getOrDefault(number, List.of()).size() == 1 ? takeAll(number, wireType) : List.of();
    }

    /** Takes the only value of a field, which is empty if there is none. */
    Value take(int number, int wireType) {
        List<Value> values = takeOne(number, wireType);
        return values.isEmpty() ? Value.ZERO : values.getFirst();
    }

    Bytes takeBytes(int number) {
        return take(number, Wire.BYTES).bytes();
    }

    long takeNumber(int number) {
        return take(number, Wire.VARINT).number();
    }

    /** What nobody has taken. */
    Map<Integer, List<Value>> left() {
        return fields;
    }
}
