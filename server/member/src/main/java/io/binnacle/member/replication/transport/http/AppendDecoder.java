package io.binnacle.member.replication.transport.http;

import io.binnacle.base.Bytes;
import io.binnacle.raft.Entry;
import io.binnacle.raft.EntrySlice;
import io.binnacle.raft.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/** Reads what {@link AppendEncoder} writes. */
final class AppendDecoder implements StreamDecoder {

    /** Maximum entries per message. etcd sends at most 1 MiB of entries at once, and each takes several bytes. */
    private static final int ENTRIES_MAX = 1 << 20;

    /** The part of a frame expected next. */
    private enum Part {
        FORM,
        COUNT,
        ENTRY,
        COMMIT,
        MESSAGE
    }

    private final long local;
    private final long remote;
    private final ObjLongConsumer<Message> sink;
    private final Gather gather = new Gather();
    private final List<Entry> entries = new ArrayList<>();
    private Part part = Part.FORM;
    private int count; // entries in the frame
    private long bytesLeft; // remaining size budget for the frame's entries
    private long term;
    private long index;

    AppendDecoder(long local, long remote, ObjLongConsumer<Message> sink) {
        this.local = local;
        this.remote = remote;
        this.sink = sink;
    }

    @Override
    public void feed(Bytes bytes) throws BadFrame {
        gather.give(bytes);
        for (Bytes next = nextPart(); next != null; next = nextPart()) step(next);
    }

    /** The bytes of the expected part; null while it is incomplete. */
    private @Nullable Bytes nextPart() throws BadFrame {
        return switch (part) {
            case FORM -> gather.take(1);
            case COUNT, COMMIT -> gather.take(Long.BYTES);
            case ENTRY -> gather.takeSized(bytesLeft);
            case MESSAGE -> gather.takeSized(MESSAGE_BYTES_MAX);
        };
    }

    private void step(Bytes bytes) throws BadFrame {
        switch (part) {
            case FORM -> part = form(bytes.at(0) & 0xff);
            case COUNT -> {
                count = Gather.bounded(bytes, ENTRIES_MAX);
                bytesLeft = MESSAGE_BYTES_MAX;
                part = count == 0 ? Part.COMMIT : Part.ENTRY;
            }
            case ENTRY -> {
                bytesLeft -= bytes.length();
                entries.add(RaftMessages.decodeEntry(bytes));
                if (entries.size() == count) part = Part.COMMIT;
            }
            case COMMIT -> appended(bytes.longAt(0));
            case MESSAGE -> whole(bytes);
        }
    }

    private Part form(int form) throws BadFrame {
        return switch (form) {
            case AppendEncoder.HEARTBEAT -> {
                sink.accept(RaftMessages.LINK_HEARTBEAT, AppendEncoder.HEARTBEAT_BYTES);
                yield Part.FORM;
            }
            case AppendEncoder.ENTRIES -> Part.COUNT;
            case AppendEncoder.WHOLE -> Part.MESSAGE;
            default -> throw new BadFrame("failed to parse type " + form + " in msgappv2 stream");
        };
    }

    private void appended(long commit) {
        EntrySlice slice = EntrySlice.copyOf(entries);
        entries.clear();
        Message message = Message.append(local, remote, term, term, index, slice, commit);
        index += slice.size();
        part = Part.FORM;
        sink.accept(message, RaftMessages.appendBytes(message));
    }

    private void whole(Bytes encoded) throws BadFrame {
        part = Part.FORM;
        Message message = MessageCodec.decode(encoded);
        if (message == null) throw new BadFrame("unknown message type in msgappv2 stream");
        term = message.term();
        index = message.entries().isEmpty()
                ? message.index()
                : message.entries().last().index();
        sink.accept(message, encoded.length());
    }
}
