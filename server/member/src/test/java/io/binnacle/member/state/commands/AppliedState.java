package io.binnacle.member.state.commands;

import com.google.protobuf.MessageLite;
import io.binnacle.api.kv.RaftRequest;
import io.binnacle.api.raftpb.Entry;
import io.binnacle.backend.Backend;
import io.binnacle.backend.ModelBackend;
import io.binnacle.base.Bytes;
import io.binnacle.io.Agent;
import io.binnacle.io.Clock;
import io.binnacle.io.sim.SimClock;
import io.binnacle.io.sim.SimTime;
import io.binnacle.mvcc.EventBatch;
import io.binnacle.mvcc.KvExecutor;
import io.binnacle.mvcc.MvccConfig;
import io.binnacle.mvcc.MvccStore;
import io.binnacle.mvcc.MvccView;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One member's replicated state on a model backend, together with its applier. */
final class AppliedState implements ApplyEvents {

    static final long TTL_SECONDS_MIN = 2;

    private static final Clock STANDING = new SimClock(new SimTime(), 0);

    final Backend backend;
    final Leases leases;
    final MvccStore store;
    final AuthStore auth;
    final Alarms alarms;
    final Membership membership;
    final ConfChanges confChanges;
    final Applier applier;
    final List<EventBatch> changed = new ArrayList<>();
    long nowNanos;
    private final Agent compactor;
    private long lastIndex;

    /** Creates an empty state. */
    AppliedState() {
        this(new ModelBackend());
    }

    /** Restores the state from the backend. There is no quota. */
    AppliedState(Backend backend) {
        this.backend = backend;
        this.leases = Leases.restore(backend, TTL_SECONDS_MIN, new MemberCounts());
        this.store = MvccStore.restore(backend, new MvccConfig(1000, 0), (key, lease) -> leases.attach(lease, key));
        this.auth = AuthStore.restore(backend, Long.MAX_VALUE);
        this.alarms = Alarms.restore(backend, new MemberCounts());
        this.membership = Membership.restore(backend);
        this.confChanges = new ConfChanges(membership, backend, 1);
        this.compactor = store.compactor(STANDING, () -> {});
        this.applier = new Applier(
                store, new KvExecutor(store, leases), leases, auth, alarms, membership, new Quota(backend, -1), this);
        this.lastIndex = backend.appliedIndex();
        backend.entryApplied(lastIndex, 0);
    }

    /** Applies an entry as the apply agent does. */
    @Nullable
    Outcome apply(Entry entry) throws Exception {
        Bytes data = entry.data();
        Outcome outcome = null;
        if (entry.type() != 0) {
            outcome = confChanges.apply(entry.index(), data).outcome();
        } else if (data != null && !data.isEmpty()) {
            outcome = applier.apply(entry.index(), RaftRequest.decode(data), true, nowNanos)
                    .outcome();
        }
        lastIndex = entry.index();
        backend.entryApplied(entry.index(), entry.term());
        return outcome;
    }

    /** Applies a test request, anonymously or as a user. */
    Outcome apply(RaftRequest.Kind kind, MessageLite.Builder request, Identity who) {
        return apply(kind, Bytes.of(request.build().toByteArray()), who);
    }

    Outcome apply(RaftRequest.Kind kind, MessageLite.Builder request) {
        return apply(kind, request, Identity.NONE);
    }

    Outcome apply(RaftRequest.Kind kind, Bytes request, Identity who) {
        lastIndex++;
        Bytes entry = RaftRequest.encode(
                kind, request, new io.binnacle.api.kv.RequestHeader(lastIndex, who.user(), who.authRevision()));
        Outcome outcome = applier.apply(lastIndex, RaftRequest.decode(entry), true, nowNanos)
                .outcome();
        backend.entryApplied(lastIndex, 1);
        return outcome;
    }

    /** Runs a compaction in progress until it has removed everything it can. */
    void finishCompaction() throws Exception {
        for (int turn = 0; turn < 10_000; turn++) {
            MvccView view = store.view(); // the agent's view, as if the apply agent had published it
            int work = compactor.doWork() + store.maintain();
            backend.entryApplied(lastIndex, 0);
            view.release();
            if (work == 0) return;
        }
        throw new AssertionError("the compaction does not end");
    }

    @Override
    public void changed(EventBatch batch) {
        changed.add(batch);
    }

    @Override
    public void quotaExceeded() {}

    @Override
    public void snapshotNeeded() {}

    @Override
    public void clusterVersionChanged(SemVer version) {}
}
