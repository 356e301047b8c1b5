package io.binnacle.api.wire;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Message;
import io.binnacle.api.wire.MessageShapes.Field;
import io.binnacle.api.wire.MessageShapes.Shape;
import io.binnacle.base.Bytes;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Validates a request's structure, without decoding it, before its bytes are copied verbatim into a log entry.
 *
 * <p>An entry that a member cannot decode stops that member on every replay, and one that two members decode
 * differently makes their stores diverge. The walk therefore models both decoders: google.golang.org/protobuf as used
 * by etcd 3.7, and the generated gogo/protobuf code in etcd 3.6. Input that 3.7 rejects is {@link Malformed}. Input
 * that 3.7 accepts but 3.6 rejects or decodes differently is {@link Reencode}: a known field with the wrong wire type;
 * a oneof sub-message given twice, which 3.7 merges and 3.6 replaces; or empty bytes that are spelled out, which 3.6
 * tells from absent ones, so that an empty range end reaches all later keys. These may get the response a 3.7 gRPC
 * server would give, but the request must be decoded and re-encoded before it enters the log.
 *
 * <p>Immutable; one instance per message type serves all threads. The walk does not recurse for nested messages.
 */
public final class StrictWalk {

    /** The maximum message depth: one less than Go's limit, since the log entry's envelope adds a level. */
    static final int NESTING_MAX = Wire.NESTING_MAX - 1;
    /** The maximum depth of a request that needs re-encoding, since encoding recurses at each level. */
    static final int REENCODE_NESTING_MAX = 200;

    /** The result of the walk. */
    public sealed interface Verdict {}

    /** Every member decodes these bytes to the same request. */
    public record Ok() implements Verdict {}

    /**
     * A valid request whose bytes must not enter the log verbatim.
     *
     * @param reason the construct that 3.6 members reject or decode differently
     */
    public record Reencode(String reason) implements Verdict {}

    /**
     * Not a valid message of this type.
     *
     * @param reason our own description of the error; etcd's wording comes from its decoder and is not part of the API
     */
    public record Malformed(String reason) implements Verdict {}

    private static final Ok OK = new Ok();

    private final Shape root;

    private StrictWalk(Shape root) {
        this.root = root;
    }

    /** The walk for one of etcd's message classes. */
    public static StrictWalk of(Class<? extends Message> type) {
        return new StrictWalk(MessageShapes.of(type));
    }

    /** The walk for one of etcd's message types. */
    public static StrictWalk of(Descriptor type) {
        return new StrictWalk(MessageShapes.named(type.getFullName()));
    }

    public Verdict judge(Bytes request) {
        try {
            return new Walk(root, request).run();
        } catch (ProtoFormatException malformed) {
            return new Malformed(String.valueOf(malformed.getMessage()));
        }
    }

    /** The state of one walk: an explicit stack of open messages, innermost last. */
    private static final class Walk {
        private final ProtoReader reader;
        private Shape[] shapes = new Shape[8];
        private int[] outerEnds = new int[8];
        private int[] chosen = new int[8]; // the last oneof field set; no message here has two oneofs
        private int depth;
        private int deepest;
        private @Nullable String oddity;

        Walk(Shape root, Bytes request) {
            reader = new ProtoReader(request);
            shapes[0] = root;
        }

        Verdict run() {
            while (true) {
                int tag = reader.next();
                if (tag != 0) {
                    take(tag);
                } else if (depth == 0) {
                    return verdict();
                } else {
                    reader.leave(outerEnds[depth--]);
                }
            }
        }

        private Verdict verdict() {
            if (oddity == null) return OK;
            if (deepest < REENCODE_NESTING_MAX) return new Reencode(oddity);
            return new Malformed(oddity + ", nested too deeply to re-encode");
        }

        private void take(int tag) {
            int number = ProtoReader.field(tag);
            int wireType = tag & 7;
            Field field = shapes[depth].field(number);
            if (field == null) {
                reader.skip(tag);
            } else if (wireType == field.wireType()) {
                take(field, number, tag);
            } else if (wireType == Wire.BYTES && field.packable()) {
                takePacked(field);
            } else {
                oddity = "field " + number + " with wire type " + wireType;
                reader.skip(tag);
            }
        }

        private void take(Field field, int number, int tag) {
            if (field.inOneof()) {
                if (field.message() != null && chosen[depth] == number) {
                    oddity = "field " + number + " of a oneof given twice";
                }
                chosen[depth] = number;
            }
            if (field.message() != null) {
                open(field.message());
            } else if (field.type() == MessageShapes.Type.STRING) {
                requireUtf8(reader.bytes());
            } else if (field.wireType() != Wire.BYTES || field.inOneof()) {
                reader.skip(tag);
            } else if (reader.skipBytes() == 0) {
                oddity = "field " + number + " present but empty";
            }
        }

        private void takePacked(Field field) {
            int outer = reader.enter();
            while (!reader.atEnd()) reader.skip(field.wireType());
            reader.leave(outer);
        }

        private void open(Shape message) {
            if (++depth >= NESTING_MAX) throw new ProtoFormatException("messages nested too deeply");
            if (depth == shapes.length) {
                shapes = Arrays.copyOf(shapes, 2 * depth);
                outerEnds = Arrays.copyOf(outerEnds, 2 * depth);
                chosen = Arrays.copyOf(chosen, 2 * depth);
            }
            outerEnds[depth] = reader.enter();
            shapes[depth] = message;
            chosen[depth] = 0;
            deepest = Math.max(deepest, depth);
        }

        private static void requireUtf8(Bytes text) {
            ByteBuffer bytes = text.asByteBuffer();
            try {
                // reports malformed input, unlike String's constructor
                StandardCharsets.UTF_8.newDecoder().decode(bytes);
            } catch (CharacterCodingException notUtf8) {
                throw new ProtoFormatException("string is not valid UTF-8");
            }
        }
    }
}
