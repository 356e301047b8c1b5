package io.binnacle.rpc.netty;

import io.netty.channel.Channel;
import io.netty.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Closes a connection whose client takes too long over the head of a request. Owned by the connection's loop. */
@SuppressWarnings("FutureReturnValueIgnored") // a failed close changes nothing
final class HeadTimer {

    private final Channel channel;
    private final long patienceNanos;
    private @Nullable Future<?> running;

    HeadTimer(Channel channel, long patienceNanos) {
        this.channel = channel;
        this.patienceNanos = patienceNanos;
    }

    /** A head is awaited from now on, unless one was already. */
    void start() {
        if (running == null) {
            running = channel.eventLoop().schedule(() -> channel.close(), patienceNanos, TimeUnit.NANOSECONDS);
        }
    }

    /** The head is complete, or nobody waits for one. */
    void stop() {
        Future<?> set = running;
        running = null;
        if (set != null) set.cancel(false);
    }
}
