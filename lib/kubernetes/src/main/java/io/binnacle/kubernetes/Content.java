package io.binnacle.kubernetes;

import io.binnacle.base.Bytes;

/**
 * What a value holds, with nothing masked.
 *
 * @param bytes the value, decrypted and expanded as far as that was possible
 * @param tree null unless the format has a structure
 * @param note why a value that began like a structure has none, or empty
 */
record Content(ValueFormat format, Bytes bytes, Node tree, String note) {
    /** The tag "self-described CBOR". */
    static final Bytes CBOR_MAGIC = Bytes.of(new byte[] {(byte) 0xd9, (byte) 0xd9, (byte) 0xf7});

    static Content read(Bytes stored) {
        Bytes value = stored;
        try {
            value = Compression.unwrap(stored);
            ValueFormat format = claimed(value);
            return switch (format) {
                case PROTOBUF -> new Content(format, value, ProtobufReader.read(value), "");
                case CBOR -> new Content(format, value, TreeReader.cbor(value), "");
                case JSON -> new Content(format, value, TreeReader.json(value, new DecodeBudget(), 0), "");
                case TEXT, BINARY, ENCRYPTED -> plain(value, "");
            };
        } catch (Undecodable e) {
            return plain(value, "The value is shown as it is stored, because " + e.getMessage() + ".");
        }
    }

    /** The structure that the first bytes announce; {@link ValueFormat#BINARY} for none. */
    static ValueFormat claimed(Bytes value) {
        if (value.startsWith(ProtobufReader.MAGIC)) return ValueFormat.PROTOBUF;
        if (value.startsWith(CBOR_MAGIC)) return ValueFormat.CBOR;
        return !value.isEmpty() && (value.at(0) == '{' || value.at(0) == '[') ? ValueFormat.JSON : ValueFormat.BINARY;
    }

    private static Content plain(Bytes value, String note) {
        return new Content(Plain.isText(value) ? ValueFormat.TEXT : ValueFormat.BINARY, value, new Node.Null(), note);
    }

    boolean isObject() {
        return tree.get("apiVersion") instanceof Node.Text
                && tree.get("kind") instanceof Node.Text
                && (format == ValueFormat.PROTOBUF || tree.get("metadata") instanceof Node.Mapping);
    }
}
