package io.binnacle.api.raftpb;

import io.binnacle.api.wire.ProtoFields;
import io.binnacle.api.wire.ProtoReader;
import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.api.wire.Wire;
import io.binnacle.base.Bytes;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The cluster membership: raftpb.ConfState. IDs are unsigned and written one per field, never packed.
 *
 * @param votersOutgoing the voters of the outgoing configuration
 * @param learnersNext the voters that become learners on leaving that configuration
 * @param autoLeave whether the leader leaves a joint configuration automatically
 * @param autoLeaveSet whether that field is written even when false
 */
public record ConfState(
        List<Long> voters,
        List<Long> learners,
        List<Long> votersOutgoing,
        List<Long> learnersNext,
        boolean autoLeave,
        boolean autoLeaveSet) {

    private static final int AUTO_LEAVE = 5 << 3 | Wire.VARINT;

    public ConfState {
        voters = List.copyOf(voters);
        learners = List.copyOf(learners);
        votersOutgoing = List.copyOf(votersOutgoing);
        learnersNext = List.copyOf(learnersNext);
    }

    /** Decodes the message; throws {@link io.binnacle.api.wire.ProtoFormatException} if it is malformed. */
    public static ConfState decode(Bytes message) {
        List<List<Long>> ids = List.of(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        boolean autoLeave = false;
        boolean autoLeaveSet = false;
        ProtoReader reader = new ProtoReader(message);
        for (int tag; (tag = reader.next()) != 0; ) {
            int field = ProtoReader.field(tag);
            if (field <= 4 && (tag & 7) == Wire.VARINT) {
                ids.get(field - 1).add(reader.varint());
            } else if (field <= 4 && (tag & 7) == Wire.BYTES) { // packed: never written, but all decoders accept it
                int outer = reader.enter();
                while (!reader.atEnd()) ids.get(field - 1).add(reader.varint());
                reader.leave(outer);
            } else if (tag == AUTO_LEAVE) {
                autoLeave = reader.bool();
                autoLeaveSet = true;
            } else {
                reader.skip(tag);
            }
        }
        return new ConfState(ids.get(0), ids.get(1), ids.get(2), ids.get(3), autoLeave, autoLeaveSet);
    }

    /** Decodes this field of another message; null if it is absent. */
    static @Nullable ConfState in(Bytes message, int field) {
        Bytes content = ProtoFields.message(message, field);
        return content == null ? null : decode(content);
    }

    public Bytes encoded() {
        ProtoWriter to = new ProtoWriter();
        for (long id : voters) to.varintField(1, id);
        for (long id : learners) to.varintField(2, id);
        for (long id : votersOutgoing) to.varintField(3, id);
        for (long id : learnersNext) to.varintField(4, id);
        if (autoLeaveSet) to.varintField(5, autoLeave ? 1 : 0);
        return to.toBytes();
    }
}
