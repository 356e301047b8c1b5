package io.binnacle.etcdctl;

import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.client.etcd.ClientConfig;
import io.binnacle.client.etcd.RpcFailure;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Reads watch responses from the member while earlier ones are still being processed, so that compaction does not
 * overtake a slow program. Supports one consumer thread.
 */
final class ReadAhead implements AutoCloseable {
    /** Maximum bytes buffered, unless a single response is larger. The rest stays on the member. */
    static final int BYTES_MAX = 64 << 20;

    private final Watcher watcher;
    private final Thread reader = ClientConfig.thread(this::read);
    // Guarded by this.
    private final ArrayDeque<WatchResponse> replies = new ArrayDeque<>();
    private long waitingBytes;
    private boolean ended;
    private @Nullable RpcFailure failure;

    private ReadAhead(Watcher watcher) {
        this.watcher = watcher;
    }

    static ReadAhead of(Watcher watcher) {
        ReadAhead ahead = new ReadAhead(watcher);
        ahead.reader.start();
        return ahead;
    }

    private void read() {
        RpcFailure why = null;
        try {
            for (WatchResponse reply = watcher.next(); reply != null; reply = watcher.next()) add(reply);
        } catch (RpcFailure e) {
            why = e;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            end(why);
        }
    }

    private synchronized void add(WatchResponse reply) throws InterruptedException {
        int bytes = reply.getSerializedSize();
        while (waitingBytes > 0 && waitingBytes + bytes > BYTES_MAX) wait();
        replies.add(reply);
        waitingBytes += bytes;
        notifyAll();
    }

    private synchronized void end(@Nullable RpcFailure why) {
        ended = true;
        failure = why;
        notifyAll();
    }

    /** The next response; null once the watch has ended after a cancellation. */
    synchronized @Nullable WatchResponse next() throws RpcFailure, InterruptedException {
        while (replies.isEmpty() && !ended) wait();
        WatchResponse reply = replies.poll();
        if (reply != null) {
            waitingBytes -= reply.getSerializedSize();
            notifyAll();
        } else if (failure != null) {
            throw failure;
        }
        return reply;
    }

    @Override
    public void close() {
        reader.interrupt();
    }
}
