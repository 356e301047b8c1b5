package io.binnacle.rpc.netty;

import io.netty.channel.Channel;
import io.netty.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Closes a connection whose client takes too long to send a request head. Owned by the connection's loop. */
@SuppressWarnings("FutureReturnValueIgnored") // a failed close is harmless
final class HeadTimer {

    private final Channel channel;
    private final long patienceNanos;
    private @Nullable Future<?> running;

    HeadTimer(Channel channel, long patienceNanos) {
        this.channel = channel;
        this.patienceNanos = patienceNanos;
    }

    /** Starts waiting for a request head, unless already waiting. */
    void start() {
        if (running == null) {
            running = channel.eventLoop().schedule(() -> channel.close(), patienceNanos, TimeUnit.NANOSECONDS);
        }
    }

    /** Stops the timer: the head is complete or no longer expected. */
    void stop() {
        Future<?> set = running;
        running = null;
        if (set != null) set.cancel(false);
    }
}
