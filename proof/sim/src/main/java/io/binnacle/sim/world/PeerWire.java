package io.binnacle.sim.world;

import io.binnacle.base.Bytes;
import io.binnacle.raft.ConfState;
import io.binnacle.raft.Entry;
import io.binnacle.raft.EntrySlice;
import io.binnacle.raft.EntryType;
import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;
import io.binnacle.raft.Snapshot;
import io.binnacle.raft.SnapshotMeta;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Encodes and decodes the Raft core's messages with the peer protocol's codec. */
final class PeerWire {

    private static final EntryType[] ENTRY_TYPES = EntryType.values();

    private PeerWire() {}

    static Bytes encode(Message message) {
        List<io.binnacle.api.raftpb.Entry> entries =
                new ArrayList<>(message.entries().size());
        for (int at = 0; at < message.entries().size(); at++) {
            Entry entry = message.entries().get(at);
            entries.add(new io.binnacle.api.raftpb.Entry(
                    entry.type().number(), entry.typeSet(), entry.term(), entry.index(), entry.data()));
        }
        Snapshot snapshot = message.snapshot();
        return new io.binnacle.api.raftpb.Message(
                        message.type().number(),
                        message.to(),
                        message.from(),
                        message.term(),
                        message.logTerm(),
                        message.index(),
                        entries,
                        message.commit(),
                        snapshot == null ? null : encoded(snapshot),
                        message.reject(),
                        message.rejectHint(),
                        message.context(),
                        message.vote())
                .encoded();
    }

    private static io.binnacle.api.raftpb.Snapshot encoded(Snapshot snapshot) {
        ConfState conf = snapshot.meta().confState();
        return new io.binnacle.api.raftpb.Snapshot(
                snapshot.data(),
                new io.binnacle.api.raftpb.SnapshotMetadata(
                        new io.binnacle.api.raftpb.ConfState(
                                conf.voters(),
                                conf.learners(),
                                conf.votersOutgoing(),
                                conf.learnersNext(),
                                conf.autoLeave(),
                                conf.autoLeaveSet()),
                        snapshot.index(),
                        snapshot.term()));
    }

    static Message decode(Bytes bytes) {
        io.binnacle.api.raftpb.Message message = io.binnacle.api.raftpb.Message.decode(bytes);
        Entry[] entries = new Entry[message.entries().size()];
        for (int at = 0; at < entries.length; at++) {
            io.binnacle.api.raftpb.Entry entry = message.entries().get(at);
            entries[at] =
                    new Entry(ENTRY_TYPES[entry.type()], entry.typeSet(), entry.term(), entry.index(), entry.data());
        }
        io.binnacle.api.raftpb.Snapshot snapshot = message.snapshot();
        return new Message(
                Objects.requireNonNull(MessageType.ofNumber(message.type())),
                message.to(),
                message.from(),
                message.term(),
                message.logTerm(),
                message.index(),
                EntrySlice.of(entries),
                message.commit(),
                snapshot == null ? null : decoded(snapshot),
                message.reject(),
                message.rejectHint(),
                message.context(),
                message.vote(),
                List.of());
    }

    private static Snapshot decoded(io.binnacle.api.raftpb.Snapshot snapshot) {
        io.binnacle.api.raftpb.ConfState conf =
                Objects.requireNonNull(snapshot.metadata().confState());
        ConfState members = new ConfState(
                conf.voters(),
                conf.learners(),
                conf.votersOutgoing(),
                conf.learnersNext(),
                conf.autoLeave(),
                conf.autoLeaveSet());
        return new Snapshot(
                new SnapshotMeta(
                        members,
                        snapshot.metadata().index(),
                        snapshot.metadata().term()),
                snapshot.data());
    }
}
