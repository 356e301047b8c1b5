package io.binnacle.member.replication.transport.http;

import io.binnacle.api.raftpb.Entry;
import io.binnacle.api.raftpb.Snapshot;
import io.binnacle.api.raftpb.SnapshotMetadata;
import io.binnacle.api.wire.ProtoFormatException;
import io.binnacle.api.wire.Wire;
import io.binnacle.base.Bytes;
import io.binnacle.raft.ConfState;
import io.binnacle.raft.EntrySlice;
import io.binnacle.raft.EntryType;
import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Converts the core's entries and snapshots to and from the wire format, which the log uses too. */
public final class RaftMessages {

    /** A stream keep-alive with no sender or recipient. Never passed to Raft. */
    static final Message LINK_HEARTBEAT = Message.bare(MessageType.HEARTBEAT, 0, 0, 0);

    private RaftMessages() {}

    static boolean isLinkHeartbeat(Message message) {
        return message.type() == MessageType.HEARTBEAT && message.from() == 0 && message.to() == 0;
    }

    static io.binnacle.raft.Entry decodeEntry(Bytes bytes) throws BadFrame {
        try {
            return entry(Entry.decode(bytes));
        } catch (ProtoFormatException broken) {
            throw new BadFrame("no raft entry: " + broken.getMessage());
        }
    }

    static EntrySlice entries(List<Entry> wire) throws BadFrame {
        if (wire.isEmpty()) return EntrySlice.EMPTY;
        io.binnacle.raft.Entry[] entries = new io.binnacle.raft.Entry[wire.size()];
        for (int at = 0; at < entries.length; at++) entries[at] = entry(wire.get(at));
        return EntrySlice.of(entries);
    }

    private static io.binnacle.raft.Entry entry(Entry wire) throws BadFrame {
        EntryType type = EntryType.ofNumber(wire.type());
        if (type == null) throw new BadFrame("unknown entry type " + wire.type());
        return new io.binnacle.raft.Entry(type, wire.typeSet(), wire.term(), wire.index(), wire.data());
    }

    static io.binnacle.raft.Snapshot snapshot(Snapshot wire) {
        var members = wire.metadata().confState();
        ConfState state = members == null
                ? ConfState.EMPTY
                : new ConfState(
                        members.voters(),
                        members.learners(),
                        members.votersOutgoing(),
                        members.learnersNext(),
                        members.autoLeave(),
                        members.autoLeaveSet());
        return new io.binnacle.raft.Snapshot(
                state, wire.metadata().index(), wire.metadata().term(), wire.data());
    }

    public static List<Entry> toWire(EntrySlice entries) {
        if (entries.isEmpty()) return List.of();
        List<Entry> wire = new ArrayList<>(entries.size());
        for (int at = 0; at < entries.size(); at++) wire.add(toWire(entries.get(at)));
        return Collections.unmodifiableList(wire);
    }

    static Entry toWire(io.binnacle.raft.Entry entry) {
        return new Entry(entry.type().number(), entry.typeSet(), entry.term(), entry.index(), entry.data());
    }

    public static Snapshot toWire(io.binnacle.raft.Snapshot snapshot) {
        var metadata = new SnapshotMetadata(toWire(snapshot.confState()), snapshot.index(), snapshot.term());
        return new Snapshot(snapshot.data(), metadata);
    }

    private static io.binnacle.api.raftpb.ConfState toWire(ConfState members) {
        return new io.binnacle.api.raftpb.ConfState(
                members.voters(),
                members.learners(),
                members.votersOutgoing(),
                members.learnersNext(),
                members.autoLeave(),
                members.autoLeaveSet());
    }

    /** The size of an append request's full encoding, which metrics use regardless of the encoding sent. */
    static long appendBytes(Message append) {
        long bytes = 2L
                + Wire.sizeOfVarintField(2, append.to())
                + Wire.sizeOfVarintField(3, append.from())
                + Wire.sizeOfVarintField(4, append.term())
                + Wire.sizeOfVarintField(5, append.logTerm())
                + Wire.sizeOfVarintField(6, append.index())
                + Wire.sizeOfVarintField(8, append.commit());
        EntrySlice entries = append.entries();
        for (int at = 0; at < entries.size(); at++) {
            long entry = entries.get(at).encodedBytes();
            bytes += 1 + Wire.sizeOfVarint(entry) + entry;
        }
        return bytes;
    }
}
