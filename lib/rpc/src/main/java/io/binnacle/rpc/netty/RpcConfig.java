package io.binnacle.rpc.netty;

import io.binnacle.base.Check;
import java.util.concurrent.TimeUnit;

/**
 * A server's limits. Build an instance with {@link #defaults} and the {@code with} methods.
 *
 * @param receiveBytesMax the maximum message size in bytes, both before and after decompression
 * @param maxConcurrentStreams the maximum number of concurrent calls per connection; 0 or 2^32-1 for no limit, in which
 *     case none is advertised
 * @param headerBytesMax the maximum header list size in bytes, as HTTP/2 counts them; also the maximum size of an
 *     HTTP/1 head
 * @param headReadNanos the timeout for reading the client's preface and each HTTP/1 request head
 * @param bodySilenceNanos how long an expected HTTP/1 request body may stall before the request is aborted; 0 for no
 *     timeout
 */
public record RpcConfig(
        int receiveBytesMax,
        long maxConcurrentStreams,
        int headerBytesMax,
        Pings pings,
        long headReadNanos,
        long bodySilenceNanos) {

    /**
     * How often each side may ping the other.
     *
     * @param minNanos the minimum interval between pings from a client with open calls
     * @param intervalNanos the idle time after which the server pings a connection; 0 disables pings
     * @param timeoutNanos how long to wait for any data after a ping before closing the connection; 0 disables pings
     */
    public record Pings(long minNanos, long intervalNanos, long timeoutNanos) {
        public Pings {
            Check.that((minNanos | intervalNanos | timeoutNanos) >= 0, "negative keep-alive");
        }

        boolean enabled() {
            return intervalNanos > 0 && timeoutNanos > 0;
        }
    }

    /**
     * The socket's high-water mark. With more bytes queued than this, the connection is not read and gets no more data
     * frames.
     */
    static final int SOCKET_BYTES_HIGH = 256 * 1024;

    /** The low-water mark, at which reading and writing resume. */
    static final int SOCKET_BYTES_LOW = 64 * 1024;

    /** The number of queued bytes at which a call becomes unwritable. */
    static final int QUEUE_BYTES_HIGH = 256 * 1024;

    /** The number at which it becomes writable again. */
    static final int QUEUE_BYTES_LOW = 64 * 1024;

    /** The frame size announced and used; the smallest that HTTP/2 allows. */
    static final int FRAME_BYTES_MAX = 16384;

    static final long STREAMS_UNLIMITED = 0xffffffffL;

    public RpcConfig {
        Check.that(receiveBytesMax > 0, "receiveBytesMax must be positive");
        Check.that(maxConcurrentStreams >= 0 && maxConcurrentStreams <= STREAMS_UNLIMITED, "streams out of range");
        Check.that(headerBytesMax >= 8192, "headers need at least 8 KiB");
    }

    /**
     * 4 MiB messages, no stream limit, 1 MiB headers, client pings at least 5 s apart, and server pings after 2 h with
     * a 20 s timeout.
     */
    public static RpcConfig defaults() {
        Pings pings = new Pings(TimeUnit.SECONDS.toNanos(5), TimeUnit.HOURS.toNanos(2), TimeUnit.SECONDS.toNanos(20));
        return new RpcConfig(4 << 20, STREAMS_UNLIMITED, 1 << 20, pings, TimeUnit.MINUTES.toNanos(5), 0);
    }

    public RpcConfig withReceiveBytesMax(int bytes) {
        return new RpcConfig(bytes, maxConcurrentStreams, headerBytesMax, pings, headReadNanos, bodySilenceNanos);
    }

    public RpcConfig withMaxConcurrentStreams(long streams) {
        return new RpcConfig(receiveBytesMax, streams, headerBytesMax, pings, headReadNanos, bodySilenceNanos);
    }

    public RpcConfig withHeaderBytesMax(int bytes) {
        return new RpcConfig(receiveBytesMax, maxConcurrentStreams, bytes, pings, headReadNanos, bodySilenceNanos);
    }

    public RpcConfig withKeepAlive(long minNanos, long intervalNanos, long timeoutNanos) {
        Pings other = new Pings(minNanos, intervalNanos, timeoutNanos);
        return new RpcConfig(
                receiveBytesMax, maxConcurrentStreams, headerBytesMax, other, headReadNanos, bodySilenceNanos);
    }

    public RpcConfig withHeadRead(long nanos) {
        return new RpcConfig(receiveBytesMax, maxConcurrentStreams, headerBytesMax, pings, nanos, bodySilenceNanos);
    }

    public RpcConfig withBodySilence(long nanos) {
        return new RpcConfig(receiveBytesMax, maxConcurrentStreams, headerBytesMax, pings, headReadNanos, nanos);
    }

    boolean limitsStreams() {
        return maxConcurrentStreams != 0 && maxConcurrentStreams != STREAMS_UNLIMITED;
    }
}
