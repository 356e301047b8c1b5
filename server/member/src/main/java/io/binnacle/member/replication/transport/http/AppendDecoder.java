package io.binnacle.member.replication.transport.http;

import io.binnacle.base.Bytes;
import io.binnacle.raft.Entry;
import io.binnacle.raft.EntrySlice;
import io.binnacle.raft.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ObjLongConsumer;

/** Reads what {@link AppendEncoder} writes. */
final class AppendDecoder implements StreamDecoder {

    /** Maximum entries per message. etcd sends at most 1 MiB of entries at once, and each takes several bytes. */
    private static final int ENTRIES_MAX = 1 << 20;

    /** The part of a frame expected next. */
    private enum Part {
        FORM,
        COUNT,
        ENTRY_LENGTH,
        ENTRY,
        COMMIT,
        MESSAGE_LENGTH,
        MESSAGE
    }

    private final long local;
    private final long remote;
    private final ObjLongConsumer<Message> sink;
    private final Gather gather = new Gather();
    private final List<Entry> entries = new ArrayList<>();
    private Part part = Part.FORM;
    private int count; // entries in the frame
    private int length; // of the next entry or message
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
        boolean going = true;
        while (going && (gather.more() || (length == 0 && (part == Part.ENTRY || part == Part.MESSAGE)))) {
            going = step();
        }
    }

    /** Consumes one part. Returns false if it is incomplete. */
    private boolean step() throws BadFrame {
        switch (part) {
            case FORM -> part = form(gather.single());
            case COUNT -> {
                if (!gather.has(Long.BYTES)) return false;
                count = MessageDecoder.bounded(gather.takeNumber(), ENTRIES_MAX);
                bytesLeft = MESSAGE_BYTES_MAX;
                part = count == 0 ? Part.COMMIT : Part.ENTRY_LENGTH;
            }
            case ENTRY_LENGTH -> {
                if (!gather.has(Long.BYTES)) return false;
                length = MessageDecoder.bounded(gather.takeNumber(), bytesLeft);
                bytesLeft -= length;
                part = Part.ENTRY;
            }
            case ENTRY -> {
                if (!gather.has(length)) return false;
                entries.add(RaftMessages.decodeEntry(gather.take(length)));
                part = entries.size() < count ? Part.ENTRY_LENGTH : Part.COMMIT;
            }
            case COMMIT -> {
                if (!gather.has(Long.BYTES)) return false;
                appended(gather.takeNumber());
            }
            case MESSAGE_LENGTH -> {
                if (!gather.has(Long.BYTES)) return false;
                length = MessageDecoder.bounded(gather.takeNumber(), MESSAGE_BYTES_MAX);
                part = Part.MESSAGE;
            }
            case MESSAGE -> {
                if (!gather.has(length)) return false;
                whole(gather.take(length));
            }
        }
        return true;
    }

    private Part form(int form) throws BadFrame {
        return switch (form) {
            case AppendEncoder.HEARTBEAT -> {
                sink.accept(RaftMessages.LINK_HEARTBEAT, AppendEncoder.HEARTBEAT_BYTES);
                yield Part.FORM;
            }
            case AppendEncoder.ENTRIES -> Part.COUNT;
            case AppendEncoder.WHOLE -> Part.MESSAGE_LENGTH;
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
        Message message = RaftMessages.decode(encoded);
        if (message == null) throw new BadFrame("unknown message type in msgappv2 stream");
        term = message.term();
        index = message.entries().isEmpty()
                ? message.index()
                : message.entries().last().index();
        sink.accept(message, encoded.length());
    }
}
