package io.binnacle.rpc.netty;

import io.binnacle.rpc.HttpTarget;
import io.binnacle.rpc.Loop;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Limits the outgoing requests that run at a time, and thereby the connections, for each server. Further requests wait
 * in order, until their callers abort them. Owned by one loop.
 */
final class CallLimiter {

    private static final int WAITING_MAX = 1 << 14;

    private final Loop loop;
    private final int runningMax;
    private final Map<HttpTarget, ServerQueue> queues = new HashMap<>();

    private static final class ServerQueue {
        final LinkedHashMap<NettyClientCall, Runnable> waiting = new LinkedHashMap<>();
        int running;
    }

    CallLimiter(Loop loop, int runningMax) {
        this.loop = loop;
        this.runningMax = runningMax;
    }

    /** Runs {@code begin} when it is the call's turn. */
    void take(HttpTarget target, NettyClientCall call, Runnable begin) {
        if (call.ended()) return;
        ServerQueue queue = queues.computeIfAbsent(target, unused -> new ServerQueue());
        if (queue.waiting.size() == WAITING_MAX) {
            call.fail("too many requests wait for " + NettyHttpClient.hostOf(target));
            return;
        }
        call.onEnd(() -> ended(target, queue, call));
        if (queue.running == runningMax) {
            queue.waiting.put(call, begin);
        } else {
            queue.running++;
            begin.run();
        }
    }

    private void ended(HttpTarget target, ServerQueue queue, NettyClientCall call) {
        if (queue.waiting.remove(call) != null) return;
        Map.Entry<NettyClientCall, Runnable> next = queue.waiting.pollFirstEntry();
        if (next != null) {
            loop.execute(next.getValue()); // deferred, or calls that fail at once would recurse
        } else if (--queue.running == 0) {
            queues.remove(target);
        }
    }
}
