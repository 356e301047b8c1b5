package io.binnacle.etcd.config;

import io.binnacle.etcd.flags.Flags;
import io.binnacle.member.serving.service.Services;
import java.util.concurrent.TimeUnit;

/**
 * Limits and intervals for clients' requests, streams and connections.
 *
 * @param watchProgressNanos as given, 0 for the default
 */
public record GrpcFlags(
        int maxTxnOps,
        long maxConcurrentStreams,
        int maxRequestBytes,
        long keepaliveMinTimeNanos,
        long keepaliveIntervalNanos,
        long keepaliveTimeoutNanos,
        long watchProgressNanos) {

    /** The largest limit that still fits an {@code int} once the allowance for gRPC is added. */
    private static final int REQUEST_BYTES_MAX = Integer.MAX_VALUE - Services.GRPC_OVERHEAD_BYTES;

    static GrpcFlags of(Flags flags) {
        return new GrpcFlags(
                flags.integer("max-txn-ops", 128),
                flags.number("max-concurrent-streams", 4_294_967_295L),
                Math.min(flags.integer("max-request-bytes", 1_572_864), REQUEST_BYTES_MAX),
                flags.number("grpc-keepalive-min-time", TimeUnit.SECONDS.toNanos(5)),
                flags.number("grpc-keepalive-interval", TimeUnit.HOURS.toNanos(2)),
                flags.number("grpc-keepalive-timeout", TimeUnit.SECONDS.toNanos(20)),
                flags.number("watch-progress-notify-interval", 0));
    }

    /** Interval between progress notifications for watchers that request them. */
    public long progressNanos() {
        return Math.max(
                TimeUnit.MILLISECONDS.toNanos(100),
                watchProgressNanos > 0 ? watchProgressNanos : TimeUnit.MINUTES.toNanos(10));
    }
}
