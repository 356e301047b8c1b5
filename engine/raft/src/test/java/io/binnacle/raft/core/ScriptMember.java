package io.binnacle.raft.core;

import io.binnacle.raft.ConfState;
import io.binnacle.raft.Entry;
import io.binnacle.raft.EntrySlice;
import io.binnacle.raft.HardState;
import io.binnacle.raft.MemoryStorage;
import io.binnacle.raft.Message;
import io.binnacle.raft.RaftConfig;
import io.binnacle.raft.RaftLogger;
import io.binnacle.raft.Snapshot;
import io.binnacle.raft.confchange.MembershipChange;
import java.util.ArrayDeque;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** A member in a script: a node, its storage, and the pending work of its two agents. */
final class ScriptMember {

    static final MemoryStorage.Fetcher NO_FETCH = (low, high, maxBytes) -> {
        throw new AssertionError("entries " + low + ".." + high + " are not in memory");
    };

    final RaftConfig config;
    final MemoryStorage log = new MemoryStorage(Integer.MAX_VALUE, Long.MAX_VALUE, NO_FETCH);
    final ArrayDeque<Message> appendWork = new ArrayDeque<>();
    final ArrayDeque<Message> applyWork = new ArrayDeque<>();
    final RaftNode node;

    ScriptMember(RaftConfig config, Snapshot start, RaftLogger logger) {
        this.config = config;
        if (start.index() > 0) log.applySnapshot(start);
        node = new RaftNode(config, log, new SplittableRandom(config.id()), logger);
    }

    void store(@Nullable HardState hard, EntrySlice entries, @Nullable Snapshot snapshot) {
        if (hard != null && !hard.isEmpty()) log.setHardState(hard);
        if (snapshot != null) {
            log.applySnapshot(snapshot);
        } else {
            log.append(entries);
        }
    }

    void apply(EntrySlice entries) {
        for (Entry entry : entries) {
            ConfState members = log.snapshot().confState();
            if (entry.changesMembership()) {
                node.applyConfChange(MembershipChange.of(entry.type(), entry.data()));
                members = node.confState();
            }
            log.createSnapshot(entry.index(), members, null); // the state machine can be sent at any moment
        }
    }
}
