package io.binnacle.proxy.grpc;

import com.google.protobuf.Descriptors.MethodDescriptor;
import io.binnacle.api.wire.ApiDescriptors;
import io.binnacle.base.Bytes;
import io.binnacle.base.Code;
import io.binnacle.base.HeapShares;
import io.binnacle.rpc.CallHandler;
import io.binnacle.rpc.CallKind;
import io.binnacle.rpc.RpcMethod;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;

/**
 * The proxy's gRPC methods, the same set a member offers. Calls with no special handling are forwarded unchanged to any
 * member. Constructed by one thread; the methods are safe to use from any event loop.
 */
public final class GrpcProxy implements AutoCloseable {

    /** Maximum concurrent streams, excluding watch streams. */
    private static final int STREAMS_MAX = 1 << 14;

    private static final long HEALTH_SECONDS_MAX = 1;

    private final Upstream upstream;
    private final ProxySettings settings;
    private final Keyspace keys;
    private final RangeCache cache = new RangeCache(HeapShares.PROCESS.cacheBytes(), System::nanoTime);
    private final Watches watches;
    private final Registration registration;
    private final LeasingKv leasing;
    private final Semaphore slots = new Semaphore(STREAMS_MAX);

    /** Forwards calls to {@code upstream}, which is closed with the proxy. */
    public GrpcProxy(Upstream upstream, ProxySettings settings) {
        this.upstream = upstream;
        this.settings = settings;
        this.keys = new Keyspace(Bytes.utf8(settings.namespace()));
        this.watches = new Watches(upstream, keys);
        this.registration = new Registration(upstream, keys, settings);
        this.leasing = new LeasingKv(upstream, keys, Bytes.utf8(settings.leasingPrefix()));
    }

    /** Starts the proxy's background tasks. */
    public void start() {
        LastingTask.start("reserves", upstream::retryReserves);
        if (!settings.resolverPrefix().isEmpty()) LastingTask.start("registration", registration::run);
        if (!settings.leasingPrefix().isEmpty()) LastingTask.start("leasing", leasing::run);
        if (settings.syncNanos() > 0) LastingTask.start("sync", () -> upstream.followMembers(settings.syncNanos()));
    }

    public List<RpcMethod> methods() {
        Map<String, CallHandler> special = special();
        List<RpcMethod> methods = new ArrayList<>();
        for (MethodDescriptor method : ApiDescriptors.methods()) {
            String service = method.getService().getFullName();
            String path = "/" + service + "/" + method.getName();
            CallHandler handler = special.computeIfAbsent(path, unused -> plain(method, path));
            methods.add(new RpcMethod(service, method.getName(), kindOf(method), handler));
        }
        return methods;
    }

    /** The descriptor that gives a method's message types. */
    public static MethodDescriptor described(RpcMethod method) {
        String fullName = method.fullName();
        for (MethodDescriptor described : ApiDescriptors.methods()) {
            if (described.getFullName().equals(fullName)) return described;
        }
        throw new IllegalArgumentException(method.path());
    }

    private static CallKind kindOf(MethodDescriptor method) {
        if (method.isClientStreaming()) return method.isServerStreaming() ? CallKind.BIDI : CallKind.CLIENT_STREAM;
        return method.isServerStreaming() ? CallKind.SERVER_STREAM : CallKind.UNARY;
    }

    private CallHandler plain(MethodDescriptor method, String path) {
        if (kindOf(method) != CallKind.UNARY) return StreamRelay.of(upstream, slots, method.isClientStreaming());
        return Relay.of((request, caller) -> upstream.ask(path, false, request, caller));
    }

    private Map<String, CallHandler> special() {
        KvRelay kv = new KvRelay(upstream, keys, cache, new NewestRevision(settings.ordered()), leasing);
        Map<String, CallHandler> special = new HashMap<>();
        special.put("/etcdserverpb.KV/Range", Relay.of(kv::cached, kv::range));
        special.put("/etcdserverpb.KV/Put", Relay.of(kv::put));
        special.put("/etcdserverpb.KV/DeleteRange", Relay.of(kv::deleteRange));
        special.put("/etcdserverpb.KV/Txn", Relay.of(kv::txn));
        special.put("/etcdserverpb.KV/Compact", Relay.of(kv::compact));
        special.put("/etcdserverpb.Lease/LeaseTimeToLive", Relay.of(kv::timeToLive));
        special.put("/etcdserverpb.Watch/Watch", watches);
        special.put("/etcdserverpb.KV/RangeStream", Relay.of((request, caller) -> {
            throw new Refused(Code.UNIMPLEMENTED, "RangeStream is not supported by the gRPC proxy");
        }));
        special.put("/etcdserverpb.Auth/AuthEnable", Relay.of((request, caller) -> {
            try {
                return upstream.ask("/etcdserverpb.Auth/AuthEnable", false, request, caller);
            } finally {
                cache.clear(); // anonymous clients may no longer read anything
                leasing.forget();
            }
        }));
        if (!settings.advertised().isEmpty()) {
            special.put("/etcdserverpb.Cluster/MemberList", Relay.of((request, caller) -> registration.members()));
        }
        return special;
    }

    /**
     * Checks health with a quorum read of one key. Returns the error, or an empty string if healthy.
     *
     * @param through the connection to test: to the cluster or to the proxy itself
     */
    public static String trouble(Upstream through) throws InterruptedException {
        CallContext self = CallContext.self(HEALTH_SECONDS_MAX);
        try {
            var unused = through.ask("/etcdserverpb.KV/Range", true, Bytes.of(new byte[] {0x0a, 1, 'a'}), self);
            return "";
        } catch (Refused refused) {
            boolean overdue = refused.status().code() == Code.DEADLINE_EXCEEDED;
            boolean reached = refused.status().message().equals("etcdserver: permission denied");
            return reached ? "" : "GET ERROR:" + (overdue ? "context deadline exceeded" : refused.getMessage());
        }
    }

    public RangeCache cache() {
        return cache;
    }

    /** The number of linearizable reads served without contacting the cluster. */
    long heldReads() {
        return leasing.answered();
    }

    /** The number of client watchers that need no upstream watcher of their own. */
    public int sharedWatchers() {
        return watches.shared();
    }

    @Override
    public void close() {
        registration.close();
        leasing.close();
        upstream.close();
    }
}
