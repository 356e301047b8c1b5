package io.binnacle.etcdctl;

import io.binnacle.api.etcdserverpb.WatchResponse;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Takes the replies of a watch from the member while earlier ones are still worked on, so that a compaction does not
 * overtake a slow program. One thread takes them from here.
 */
final class ReadAhead implements AutoCloseable {
    /** How much waits here, unless one reply alone is longer; the rest stays with the member. */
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

    /** Begins to read. */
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

    /** The next reply; null at the end, which follows a cancellation. */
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
