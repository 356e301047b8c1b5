package io.binnacle.member.replication.startup;

import io.binnacle.api.kv.RaftRequest;
import io.binnacle.api.raftpb.Entry;
import io.binnacle.backend.Backend;
import io.binnacle.backend.BackendConfig;
import io.binnacle.backend.BoltBackend;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.io.Disk;
import io.binnacle.io.SystemClock;
import io.binnacle.member.state.commands.Alarms;
import io.binnacle.member.state.commands.Applier;
import io.binnacle.member.state.commands.ApplyEvents;
import io.binnacle.member.state.commands.AuthStore;
import io.binnacle.member.state.commands.Leases;
import io.binnacle.member.state.commands.MemberCounts;
import io.binnacle.member.state.commands.Membership;
import io.binnacle.member.state.commands.Quota;
import io.binnacle.mvcc.KvExecutor;
import io.binnacle.mvcc.MvccConfig;
import io.binnacle.mvcc.MvccStore;
import io.binnacle.raft.EntryType;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Applies entries to a database that no member has open, for a tool that makes a new cluster of it. Membership changes
 * are left out, since that tool replaces the members. Runs on the caller's thread.
 */
public final class OfflineApply {
    /** Nobody watches, and no time passes. */
    private static final ApplyEvents UNHEARD = new ApplyEvents() {};

    private OfflineApply() {}

    /** Applies the entries, which must begin right after the last one that the database covers, and commits them. */
    public static void run(Disk disk, Path database, List<Entry> entries) throws IOException {
        if (entries.isEmpty()) return;
        BackendConfig config = BackendConfig.defaults(() -> {}, () -> {}, failure -> {}); // it is thrown too
        try (Backend backend = BoltBackend.openReceived(disk, database, config, new SystemClock())) {
            Applier applier = applier(backend);
            for (Entry entry : entries) {
                Check.that(
                        entry.index() == backend.appliedIndex() + 1,
                        "entry %d after %d",
                        entry.index(),
                        backend.appliedIndex());
                Bytes data = entry.data();
                if (entry.type() == EntryType.NORMAL.number() && data != null && !data.isEmpty()) {
                    applier.apply(entry.index(), RaftRequest.decode(data), false, 0);
                }
                backend.entryApplied(entry.index(), entry.term());
                backend.committer().doWork();
            }
            backend.checkpoint().close(); // commits the index too, even if no entry has written
            backend.committer().onClose();
            Check.that(backend.consistentIndex() == entries.getLast().index(), "entries were left uncommitted");
        } catch (Exception failed) { // an agent may throw anything
            throw new IOException("cannot apply the log to " + database + ": " + failed.getMessage(), failed);
        }
    }

    private static Applier applier(Backend backend) throws IOException {
        MemberCounts counts = new MemberCounts();
        Leases leases = Leases.restore(backend, 1, counts);
        MvccStore store = MvccStore.restore(backend, MvccConfig.DEFAULT, (key, lease) -> leases.attach(lease, key));
        return new Applier(
                store,
                new KvExecutor(store, leases),
                leases,
                AuthStore.restore(backend, Long.MAX_VALUE / 2),
                Alarms.restore(backend, counts),
                Membership.restore(backend),
                new Quota(backend, -1),
                UNHEARD);
    }
}
