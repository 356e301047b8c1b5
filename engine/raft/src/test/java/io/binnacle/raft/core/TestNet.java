package io.binnacle.raft.core;

import io.binnacle.base.Bytes;
import io.binnacle.raft.ConfState;
import io.binnacle.raft.HardState;
import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;
import io.binnacle.raft.RaftConfig;
import io.binnacle.raft.RaftLimits;
import io.binnacle.raft.RaftLogger;
import io.binnacle.raft.RaftOptions;
import io.binnacle.raft.ReadOnlyOption;
import io.binnacle.raft.ReadState;
import io.binnacle.raft.Ready;
import io.binnacle.raft.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/** Helpers for scenario tests on a group in synchronous mode. The log starts empty, after index 2 of term 1. */
final class TestNet {

    final List<ScriptMember> members = new ArrayList<>();
    final List<ReadState> reads = new ArrayList<>();
    final List<Message> sent = new ArrayList<>(); // everything that was ever sent
    private final List<Message> network = new ArrayList<>();
    private long isolated;

    TestNet(int size, boolean checkQuorum, boolean preVote) {
        this(size, new RaftOptions(false, checkQuorum, preVote, false, ReadOnlyOption.SAFE, false, false));
    }

    TestNet(int size, RaftOptions options) {
        ConfState all = ConfState.of(LongStream.rangeClosed(1, size).boxed().toList(), List.of());
        Snapshot start = new Snapshot(all, 2, 1, null);
        RaftLimits limits = new RaftLimits(RaftLimits.UNLIMITED, RaftLimits.UNLIMITED, 256, RaftLimits.UNLIMITED);
        for (long id = 1; id <= size; id++) {
            members.add(new ScriptMember(new RaftConfig(id, 2, 10, limits, options), start, RaftLogger.SILENT));
        }
    }

    RaftNode node(long id) {
        return members.get((int) id - 1).node;
    }

    TestNet elect(long id) {
        node(id).campaign();
        return settle();
    }

    /** Cuts this member off in both directions; 0 heals the partition. */
    TestNet isolate(long id) {
        isolated = id;
        return this;
    }

    void propose(long id, String command) {
        node(id).propose(List.of(Bytes.utf8(command)));
    }

    /** Runs the members and delivers messages until the group is idle. */
    TestNet settle() {
        for (int round = 0; round < 200; round++) {
            boolean busy = false;
            for (ScriptMember member : members) busy |= turn(member.config.id());
            List<Message> batch = List.copyOf(network);
            network.clear();
            for (Message m : batch) {
                if (m.to() <= members.size() && m.to() != isolated && m.from() != isolated) {
                    node(m.to()).step(m);
                }
            }
            if (!busy && batch.isEmpty()) return this;
        }
        throw new AssertionError("does not come to rest");
    }

    boolean turn(long id) {
        ScriptMember member = members.get((int) id - 1);
        if (!member.node.hasReady()) return false;
        Ready ready = member.node.ready();
        HardState hard = ready.hardState();
        member.store(hard, ready.entries(), ready.snapshot());
        member.apply(ready.committedEntries());
        reads.addAll(ready.readStates());
        sent.addAll(ready.messages());
        network.addAll(ready.messages());
        member.node.advance();
        return true;
    }

    List<Message> sent(MessageType type) {
        return sent.stream().filter(m -> m.type() == type).toList();
    }
}
