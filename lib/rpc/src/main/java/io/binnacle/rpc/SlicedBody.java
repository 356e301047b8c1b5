package io.binnacle.rpc;

import io.binnacle.base.Bytes;

/** A message that is in memory already, and is handed out in pieces. */
public final class SlicedBody implements MessageBody {

    private final Bytes message;
    private final int heldBytes;
    private final Runnable closed;
    private int taken;

    /** {@code heldBytes} is what counts against the client's connection until {@code closed} runs. */
    public SlicedBody(Bytes message, int heldBytes, Runnable closed) {
        this.message = message;
        this.heldBytes = heldBytes;
        this.closed = closed;
    }

    @Override
    public Bytes next(int maxBytes) {
        int from = taken;
        taken += Math.min(maxBytes, message.length() - from);
        return message.slice(from, taken);
    }

    @Override
    public MessageBody duplicate() {
        return new SlicedBody(message, 0, () -> {});
    }

    @Override
    public int heldBytes() {
        return heldBytes;
    }

    @Override
    public void close() {
        closed.run();
    }
}
