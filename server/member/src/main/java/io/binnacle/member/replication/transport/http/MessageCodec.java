package io.binnacle.member.replication.transport.http;

import io.binnacle.api.raftpb.Entry;
import io.binnacle.api.raftpb.Snapshot;
import io.binnacle.api.wire.MergedField;
import io.binnacle.api.wire.ProtoFormatException;
import io.binnacle.api.wire.ProtoReader;
import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.api.wire.Wire;
import io.binnacle.base.Bytes;
import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes a {@link Message} as raftpb.Message. Its {@code responses} never leave a member, so they are left
 * out. As in 3.7, the type determines which fields are written even when zero.
 */
final class MessageCodec {

    private static final int TYPE = 1 << 3 | Wire.VARINT;
    private static final int TO = 2 << 3 | Wire.VARINT;
    private static final int FROM = 3 << 3 | Wire.VARINT;
    private static final int TERM = 4 << 3 | Wire.VARINT;
    private static final int LOG_TERM = 5 << 3 | Wire.VARINT;
    private static final int INDEX = 6 << 3 | Wire.VARINT;
    private static final int ENTRIES = 7 << 3 | Wire.BYTES;
    private static final int COMMIT = 8 << 3 | Wire.VARINT;
    private static final int SNAPSHOT = 9 << 3 | Wire.BYTES;
    private static final int REJECT = 10 << 3 | Wire.VARINT;
    private static final int REJECT_HINT = 11 << 3 | Wire.VARINT;
    private static final int CONTEXT = 12 << 3 | Wire.BYTES;
    private static final int VOTE = 13 << 3 | Wire.VARINT;

    private MessageCodec() {}

    /**
     * Decodes a message.
     *
     * @return null for a type unknown to this version, which is ignored, as Raft would ignore it
     * @throws BadFrame if the message is malformed
     */
    static @Nullable Message decode(Bytes message) throws BadFrame {
        try {
            return read(message);
        } catch (ProtoFormatException broken) {
            throw new BadFrame("malformed raft message: " + broken.getMessage());
        }
    }

    private static @Nullable Message read(Bytes message) throws BadFrame {
        int type = 0;
        long to = 0;
        long from = 0;
        long term = 0;
        long logTerm = 0;
        long index = 0;
        List<Entry> entries = List.of();
        long commit = 0;
        MergedField snapshotParts = new MergedField();
        boolean reject = false;
        long rejectHint = 0;
        @Nullable Bytes context = null;
        long vote = 0;
        ProtoReader reader = new ProtoReader(message);
        for (int tag; (tag = reader.next()) != 0; ) {
            switch (tag) {
                case TYPE -> type = (int) reader.varint();
                case TO -> to = reader.varint();
                case FROM -> from = reader.varint();
                case TERM -> term = reader.varint();
                case LOG_TERM -> logTerm = reader.varint();
                case INDEX -> index = reader.varint();
                case ENTRIES -> {
                    if (entries.isEmpty()) entries = new ArrayList<>();
                    entries.add(Entry.decode(reader.bytes()));
                }
                case COMMIT -> commit = reader.varint();
                case SNAPSHOT -> snapshotParts.add(reader.bytes());
                case REJECT -> reject = reader.bool();
                case REJECT_HINT -> rejectHint = reader.varint();
                case CONTEXT -> context = reader.bytes();
                case VOTE -> vote = reader.varint();
                default -> reader.skip(tag);
            }
        }
        MessageType known = MessageType.ofNumber(type);
        if (known == null) return null;
        Bytes snapshot = snapshotParts.content();
        return new Message(
                known,
                to,
                from,
                term,
                logTerm,
                index,
                RaftMessages.entries(entries),
                commit,
                snapshot == null ? null : RaftMessages.snapshot(Snapshot.decode(snapshot)),
                reject,
                rejectHint,
                context,
                vote,
                List.of());
    }

    static void encode(Message message, ProtoWriter to) {
        MessageType type = message.type();
        boolean rejectsAppend = type == MessageType.APP_RESP && message.reject();
        boolean hasLogTerm =
                type == MessageType.APP || type == MessageType.VOTE || type == MessageType.PRE_VOTE || rejectsAppend;
        boolean hasIndex = hasLogTerm || type == MessageType.APP_RESP || type == MessageType.READ_INDEX_RESP;
        boolean hasCommit =
                type == MessageType.APP || (type == MessageType.HEARTBEAT && !RaftMessages.isLinkHeartbeat(message));
        to.varintField(1, type.number());
        to.unlessZero(2, message.to());
        to.unlessZero(3, message.from());
        to.unlessZero(4, message.term());
        write(to, 5, message.logTerm(), hasLogTerm);
        write(to, 6, message.index(), hasIndex);
        for (int at = 0; at < message.entries().size(); at++) {
            Entry entry = RaftMessages.toWire(message.entries().get(at));
            to.message(7, entry.encodedLength());
            entry.encode(to);
        }
        write(to, 8, message.commit(), hasCommit);
        if (message.snapshot() != null)
            to.bytesField(9, RaftMessages.toWire(message.snapshot()).encoded());
        to.unlessFalse(10, message.reject());
        write(to, 11, message.rejectHint(), rejectsAppend);
        if (message.context() != null) to.bytesField(12, message.context());
        to.unlessZero(13, message.vote());
    }

    static Bytes encoded(Message message) {
        ProtoWriter to = new ProtoWriter((int) RaftMessages.appendBytes(message)); // enough for the entries
        encode(message, to);
        return to.take();
    }

    private static void write(ProtoWriter to, int field, long value, boolean evenZero) {
        if (evenZero || value != 0) to.varintField(field, value);
    }
}
