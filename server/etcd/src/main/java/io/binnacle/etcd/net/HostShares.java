package io.binnacle.etcd.net;

import io.binnacle.base.HeapShares;
import io.binnacle.base.SharedBudget;
import io.binnacle.base.metrics.Descriptors;
import io.binnacle.rpc.netty.ServerLimits;
import java.util.List;

/**
 * Divides the process's file descriptors and heap among the kinds of listeners, so that none can take what another
 * needs. The remaining descriptors are left for files, name lookups and connections to other members.
 *
 * @param clients for the client listeners, gRPC and HTTP together
 * @param peers for the peer listeners
 * @param metrics for the metrics listeners, which must answer probes however many clients there are
 * @param forwardsPerLoop the requests that one event loop may have open at another member
 */
public record HostShares(ServerLimits clients, ServerLimits peers, ServerLimits metrics, int forwardsPerLoop) {

    /** An idle connection takes 6 KiB, and may have a few calls open for free. */
    private static final int CONNECTION_BYTES = 16 * 1024;

    private static final int SPARE_MIN = 64;

    /** What a kubelet asks, and what {@code etcdctl endpoint health} does. */
    private static final List<String> PROBES = List.of(
            "/livez",
            "/readyz",
            "/health",
            "/grpc.health.v1.Health/Check",
            "/etcdserverpb.Auth/Authenticate",
            "/etcdserverpb.KV/Range",
            "/etcdserverpb.Maintenance/Alarm");

    /** The shares of what this process has to spare now. */
    public static HostShares ofProcess(int loops) {
        return of(Descriptors.spare(), HeapShares.PROCESS, loops);
    }

    static HostShares of(long spareDescriptors, HeapShares heap, int loops) {
        long spare = Math.max(spareDescriptors, SPARE_MIN);
        long byHeap = heap.connectionBytes() / CONNECTION_BYTES;
        long sixteenth = Math.min(spare / 16, byHeap / 8);
        long peers = Math.min(Math.clamp(sixteenth, 48, 4096), spare / 4);
        long metrics = Math.min(Math.clamp(sixteenth / 8, 8, 256), spare / 16);
        int forwards = Math.clamp(peers / 8 / loops, 2, 512); // a leader has room for those of all its followers
        long own = Math.min(Math.clamp(spare / 16, 128, 4096) + (long) forwards * loops, spare / 2);
        long clients = Math.min(spare - own - peers - metrics, Math.max(byHeap - peers - metrics, byHeap / 2));
        SharedBudget callBytes = new SharedBudget(heap.callBytes());
        return new HostShares(
                new ServerLimits(new SharedBudget(clients), false, callBytes, PROBES),
                new ServerLimits(new SharedBudget(peers), true, callBytes, List.of(), true),
                new ServerLimits(new SharedBudget(metrics), true, callBytes),
                forwards);
    }
}
