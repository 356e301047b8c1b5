package io.binnacle.member.serving.service;

import io.binnacle.api.kv.ResponseHeader;
import io.binnacle.io.Waker;
import io.binnacle.member.replication.ports.LocalMember;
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
public final class WatchService {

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
            var unused = loop.schedule(task, 0); // a plain execute would run before pending socket I/O
        }
    }

    /**
     * Creates the service for a member.
     *
     * @param loops all event loops that may run calls
     * @param progressNanos interval between a watcher's progress notifications
     * @param catchUpWaker wakes the {@link WatchHub#catchUp} agent
     * @param random source of per-stream jitter
     */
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

    public List<RpcMethod> methods() {
        return List.of(new RpcMethod("etcdserverpb.Watch", "Watch", CallKind.BIDI, this::start));
    }

    /** The hub, to which the member publishes its changes. */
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
            return member.database().hold().kv();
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

        @Override
        public boolean defragmenting() {
            return member.database().defragmenting();
        }
    }
}
