package io.binnacle.member.service;

import io.binnacle.api.kv.ResponseHeader;
import io.binnacle.io.Agent;
import io.binnacle.io.Waker;
import io.binnacle.member.consensus.ApplyLoop;
import io.binnacle.member.consensus.LocalMember;
import io.binnacle.mvcc.EventBatch;
import io.binnacle.mvcc.MvccView;
import io.binnacle.mvcc.watch.WatchHub;
import io.binnacle.mvcc.watch.WatchLimits;
import io.binnacle.mvcc.watch.WatchLoop;
import io.binnacle.mvcc.watch.WatchSource;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.CallKind;
import io.binnacle.rpc.CallReceiver;
import io.binnacle.rpc.Loop;
import io.binnacle.rpc.RpcMethod;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/** etcd's Watch service: connects watch streams to the watch shards of their loops. */
public final class WatchService implements ApplyLoop.ChangeListener {

    private final Services services;
    private final WatchHub hub;
    private final long progressNanos;
    private final List<RandomGenerator> randoms;

    private record LoopOfWatchers(Loop loop) implements WatchLoop {
        @Override
        public void execute(Runnable task) {
            loop.execute(task);
        }

        @Override
        public void executeLater(Runnable task) {
            var _ = loop.schedule(task, 0); // a plain execute would run before pending socket I/O
        }
    }

    /**
     * Creates the service for a member.
     *
     * @param loops all event loops that may run calls
     * @param progressNanos interval between a watcher's progress notifications
     * @param catchUpWaker wakes the {@link #catchUp} agent
     * @param random source of per-stream jitter
     */
    public WatchService(
            Services services,
            List<? extends Loop> loops,
            long progressNanos,
            Waker catchUpWaker,
            SplittableRandom random) {
        this(
                services,
                loops,
                progressNanos,
                catchUpWaker,
                random,
                WatchLimits.defaults(services.maxRequestBytes() + Services.GRPC_OVERHEAD_BYTES));
    }

    /** Creates the service with custom limits. */
    public WatchService(
            Services services,
            List<? extends Loop> loops,
            long progressNanos,
            Waker catchUpWaker,
            SplittableRandom random,
            WatchLimits limits) {
        this.services = services;
        this.progressNanos = progressNanos;
        List<WatchLoop> watchLoops = new ArrayList<>();
        List<RandomGenerator> forLoops = new ArrayList<>(); // one per loop, since they are not thread-safe
        for (Loop loop : loops) {
            watchLoops.add(new LoopOfWatchers(loop));
            forLoops.add(random.split());
        }
        this.randoms = List.copyOf(forLoops);
        this.hub = new WatchHub(
                watchLoops,
                new Source(services.member()),
                limits,
                services.member().clock(),
                catchUpWaker);
    }

    /** The service's methods. */
    public List<RpcMethod> methods() {
        return List.of(new RpcMethod("etcdserverpb.Watch", "Watch", CallKind.BIDI, this::start));
    }

    /** Publishes newly readable changes. Called by the apply agent once per published state; never blocks. */
    @Override
    public void changed(List<EventBatch> batches) {
        hub.publish(batches);
    }

    /**
     * Called by the apply agent when a received snapshot replaces the store, so that watchers catch up from it. Never
     * blocks.
     */
    @Override
    public void replaced() {
        hub.replaced();
    }

    /** The agent that reads missed events for lagging watchers. */
    public Agent catchUp() {
        return hub.catchUp();
    }

    /** The underlying watch hub, for metrics and store replacement. */
    public WatchHub hub() {
        return hub;
    }

    private CallReceiver start(Call call) {
        int loop = call.loop().index();
        return new WatchCall(services, call, hub.shard(loop), progressNanos, randoms.get(loop));
    }

    private record Source(LocalMember member) implements WatchSource {

        @Override
        public MvccView hold() {
            return member.hold().kv();
        }

        @Override
        public long revision() {
            return member.published().kv().revision();
        }

        @Override
        public ResponseHeader header(long revision) {
            return new ResponseHeader(
                    member.clusterId(),
                    member.id(),
                    revision,
                    member.published().appliedTerm());
        }

        @Override
        public Object rights() {
            return member.published().auth(); // replaced whenever users, roles or the enabled flag change
        }
    }
}
