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
final class CallTurns {

    private static final int WAITING_MAX = 1 << 14;

    private final Loop loop;
    private final int runningMax;
    private final Map<HttpTarget, Line> lines = new HashMap<>();

    private static final class Line {
        final LinkedHashMap<NettyClientCall, Runnable> waiting = new LinkedHashMap<>();
        int running;
    }

    CallTurns(Loop loop, int runningMax) {
        this.loop = loop;
        this.runningMax = runningMax;
    }

    /** Runs {@code begin} when it is the call's turn. */
    void take(HttpTarget target, NettyClientCall call, Runnable begin) {
        if (call.ended()) return;
        Line line = lines.computeIfAbsent(target, unused -> new Line());
        if (line.waiting.size() == WAITING_MAX) {
            call.fail("too many requests wait for " + NettyHttpClient.hostOf(target));
            return;
        }
        call.onEnd(() -> ended(target, line, call));
        if (line.running == runningMax) {
            line.waiting.put(call, begin);
        } else {
            line.running++;
            begin.run();
        }
    }

    private void ended(HttpTarget target, Line line, NettyClientCall call) {
        if (line.waiting.remove(call) != null) return;
        Map.Entry<NettyClientCall, Runnable> next = line.waiting.pollFirstEntry();
        if (next != null) {
            loop.execute(next.getValue()); // not from here: calls that fail at once would nest
        } else if (--line.running == 0) {
            lines.remove(target);
        }
    }
}
