package io.binnacle.rpc.netty;

import io.binnacle.base.Bytes;
import io.binnacle.rpc.HttpBody;
import java.io.ByteArrayOutputStream;
import java.util.function.Consumer;

/** Collects a request body up to a limit and calls at most one of its callbacks. Owned by the connection's loop. */
final class WholeBody implements HttpBody {

    private final int bytesMax;
    private final Consumer<Bytes> whole;
    private final Runnable tooLong;
    private final ByteArrayOutputStream collected = new ByteArrayOutputStream();
    private boolean over;

    WholeBody(int bytesMax, Consumer<Bytes> whole, Runnable tooLong) {
        this.bytesMax = bytesMax;
        this.whole = whole;
        this.tooLong = tooLong;
    }

    @Override
    public void chunk(Bytes bytes) {
        if (over) return;
        over = bytes.length() > bytesMax - collected.size();
        if (over) {
            tooLong.run();
        } else {
            collected.write(bytes.array(), bytes.offset(), bytes.length());
        }
    }

    @Override
    public void end() {
        if (!over) whole.accept(Bytes.of(collected.toByteArray()));
    }
}
