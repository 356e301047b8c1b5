package io.binnacle.sim.core;

import io.binnacle.member.replication.raftlog.ChangeCommits;
import io.binnacle.raft.Entry;
import io.binnacle.raft.EntrySlice;
import io.binnacle.raft.HardState;
import io.binnacle.wal.WalContents;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** What outlasts a member's process: its log, and the index that its database has reached. */
final class Disk {

    private final List<Entry> entries = new ArrayList<>();
    /** The log begins after this entry. */
    private long base;

    private HardState written = HardState.EMPTY;
    private HardState synced = HardState.EMPTY;
    private long database;

    /** Writes as the log does: the entries, then the hard state, which is not synced for its commit index alone. */
    void write(EntrySlice more, HardState next) {
        if (!more.isEmpty()) {
            entries.subList((int) (more.get(0).index() - base - 1), entries.size())
                    .clear();
            entries.addAll(more);
        }
        if (!next.isEmpty()) written = next;
        if (!more.isEmpty() || written.term() != synced.term() || written.vote() != synced.vote()) sync();
    }

    void sync() {
        synced = written;
    }

    void losePower() {
        written = synced;
    }

    /** Replaces the log and the database with a received snapshot. */
    void replace(long index) {
        entries.clear();
        base = index;
        database = index;
    }

    /** Commits the database, which never gets ahead of the log. */
    void commitDatabase(long applied) {
        database = Math.max(database, Math.min(applied, written.commit()));
    }

    /** Drops the entries up to this index that the database covers. */
    void trim(long index) {
        long upTo = Math.min(index, database);
        if (upTo <= base) return;
        sync();
        entries.subList(0, (int) (upTo - base)).clear();
        base = upTo;
    }

    /** The hard state that a start finds, with the commit index that the log and the database prove. */
    HardState recover() {
        List<io.binnacle.api.raftpb.Entry> records = new ArrayList<>();
        for (Entry entry : entries) {
            records.add(new io.binnacle.api.raftpb.Entry(
                    entry.type().number(), entry.typeSet(), entry.term(), entry.index(), entry.data()));
        }
        var state = new io.binnacle.api.raftpb.HardState(written.term(), written.vote(), written.commit());
        long proven = ChangeCommits.commitOf(new WalContents(null, state, records, lastIndex()));
        written = new HardState(written.term(), written.vote(), Math.max(proven, database));
        sync(); // every later start would prove as much
        return written;
    }

    /** The entries of [low, high) that it has, or none if the first is trimmed. */
    EntrySlice read(long low, long high) {
        if (low <= base || low > lastIndex()) return EntrySlice.EMPTY;
        return EntrySlice.copyOf(
                entries.subList((int) (low - base - 1), (int) Math.min(entries.size(), high - base - 1)));
    }

    /** Whether it has this entry, or a snapshot that covers the index. */
    boolean holds(long index, long term) {
        return index <= base
                || (index <= lastIndex()
                        && entries.get((int) (index - base - 1)).term() == term);
    }

    long base() {
        return base;
    }

    long lastIndex() {
        return base + entries.size();
    }

    long database() {
        return database;
    }

    HardState synced() {
        return synced;
    }

    int fingerprint() {
        return Objects.hash(entries, base, written, synced, database);
    }
}
