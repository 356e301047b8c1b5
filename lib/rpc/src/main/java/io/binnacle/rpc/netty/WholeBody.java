package io.binnacle.rpc.netty;

import io.binnacle.base.Bytes;
import io.binnacle.rpc.HttpBody;
import io.binnacle.rpc.HttpExchange;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Collects a request body up to a limit and calls at most one of its callbacks. Until then it counts against the
 * connection. Owned by the connection's loop.
 */
final class WholeBody implements HttpBody {

    private static final int CHUNK_BYTES = 48; // the objects around its bytes

    private final HttpExchange exchange;
    private final int bytesMax;
    private final Consumer<Bytes> whole;
    private final Runnable tooLong;
    private final List<Bytes> chunks = new ArrayList<>();
    private int length;
    private boolean over;

    WholeBody(HttpExchange exchange, int bytesMax, Consumer<Bytes> whole, Runnable tooLong) {
        this.exchange = exchange;
        this.bytesMax = bytesMax;
        this.whole = whole;
        this.tooLong = tooLong;
    }

    @Override
    public void chunk(Bytes bytes) {
        if (over) return;
        if (bytes.length() > bytesMax - length) {
            drop();
            tooLong.run();
            return;
        }
        chunks.add(bytes);
        length += bytes.length();
        if (!exchange.holds(CHUNK_BYTES + bytes.length())) drop();
    }

    @Override
    public void end() {
        if (over) return;
        byte[] all = new byte[length];
        int at = 0;
        for (Bytes chunk : chunks) {
            chunk.copyTo(all, at);
            at += chunk.length();
        }
        drop();
        whole.accept(Bytes.of(all));
    }

    /** Discards what has arrived and what may follow. */
    void drop() {
        if (over) return;
        over = true;
        for (Bytes chunk : chunks) {
            var unused = exchange.holds(-CHUNK_BYTES - chunk.length());
        }
        chunks.clear();
    }
}
