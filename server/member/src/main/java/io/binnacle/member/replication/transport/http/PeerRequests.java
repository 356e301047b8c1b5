package io.binnacle.member.replication.transport.http;

import io.binnacle.base.Bytes;
import io.binnacle.rpc.HttpClient;
import io.binnacle.rpc.HttpClientCall;
import io.binnacle.rpc.HttpTarget;
import io.binnacle.rpc.Loop;
import io.binnacle.rpc.Metadata;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** Small requests to other members: versions, members, hashes and leases. Thread-safe. */
public final class PeerRequests {

    private static final int ANSWER_BYTES_MAX = 16 << 20;

    private final HttpClient http;
    private final List<Loop> loops;
    private final AtomicInteger turn = new AtomicInteger();

    /** Sends requests through this client, round-robin across these event loops. */
    public PeerRequests(HttpClient http, List<Loop> loops) {
        this.http = http;
        this.loops = List.copyOf(loops);
    }

    /**
     * Sends a request to one member, trying its URLs in turn until one responds. Returns immediately.
     *
     * @param urls the member's URLs; each gets an equal share of the remaining time
     * @param headers additional headers
     * @param timeoutNanos overall timeout
     * @param then receives the outcome, once, on an event loop; must not block
     */
    public void call(
            List<String> urls,
            String method,
            String pathAndQuery,
            Metadata headers,
            Bytes body,
            long timeoutNanos,
            Consumer<PeerAnswer> then) {
        Loop loop = loops.get(Math.floorMod(turn.getAndIncrement(), loops.size()));
        loop.execute(() -> {
            long deadlineNanos = loop.nanoTime() + timeoutNanos;
            var request =
                    new Request(loop, new ArrayDeque<>(urls), method, pathAndQuery, headers, body, deadlineNanos, then);
            tryNext(request, "no URL to try");
        });
    }

    /** One request, with the URLs that it has not tried yet. Confined to its event loop. */
    private record Request(
            Loop loop,
            Queue<String> untried,
            String method,
            String path,
            Metadata headers,
            Bytes body,
            long deadlineNanos,
            Consumer<PeerAnswer> then) {}

    private void tryNext(Request request, String lastFailure) {
        String failure = lastFailure;
        long left = request.deadlineNanos - request.loop.nanoTime();
        while (!request.untried.isEmpty() && left > 0) {
            String url = request.untried.remove();
            HttpTarget target = UrlChoice.targetOf(url);
            if (target != null) {
                attempt(request, target, left / (request.untried.size() + 1));
                return;
            }
            failure = "unsupported URL " + url;
        }
        request.then.accept(new PeerAnswer.Failed(failure));
    }

    /** Tries one URL. */
    private void attempt(Request request, HttpTarget target, long nanos) {
        var collector = new AnswerCollector(ANSWER_BYTES_MAX, false, answer -> {
            if (answer instanceof PeerAnswer.Failed(String why)) {
                tryNext(request, why);
            } else {
                request.then.accept(answer);
            }
        });
        long length = request.body.length();
        HttpClientCall call = http.open(
                request.loop, target, request.method, request.path, request.headers, length, nanos, collector);
        collector.send(call, request.body, request.loop, nanos, "context deadline exceeded");
    }
}
