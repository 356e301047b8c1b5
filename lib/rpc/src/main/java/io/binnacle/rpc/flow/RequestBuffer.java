package io.binnacle.rpc.flow;

import static io.binnacle.rpc.flow.Buffers.SMALL_BYTES;

import io.binnacle.rpc.Loop;

/**
 * Counts a call's request, from its first byte until the call ends, or other input that is not whole yet. Owned by the
 * call's loop.
 */
public final class RequestBuffer extends Buffer {

    private long heldBytes;
    private long reservedBytes;
    private long awaitedBytes;
    private boolean serversTurn;

    public RequestBuffer(Buffers.Account account) {
        super(account, account.requests);
    }

    /**
     * Reserves the declared length. If it returns false, the transport should take no more of the request until
     * {@code then} runs, which also happens if the call ends first.
     */
    public boolean reserve(int lengthBytes, Loop loop, Runnable then) {
        if (lengthBytes < SMALL_BYTES || acquire(lengthBytes, loop, then)) return true;
        count();
        return false;
    }

    /** Counts more bytes that have arrived, or fewer if the amount is negative. */
    public void add(long more) {
        hold(heldBytes + more);
    }

    /** Sets how many bytes have arrived and are kept. */
    public void hold(long bytes) {
        boolean uncovered = bytes > Math.max(heldBytes, reservedBytes) && bytes >= SMALL_BYTES;
        heldBytes = bytes;
        count();
        if (uncovered) account.overdrew(bytes);
    }

    /** Sets whether the service leaves what has arrived unread, so that nothing is awaited from the client. */
    public void unread(boolean now) {
        serversTurn = now;
        count();
    }

    /** Whether it waits for its permit, and has a part of the overdraft meanwhile. */
    public boolean overdraws() {
        return waits() && heldBytes >= SMALL_BYTES;
    }

    /** Tells that the request is whole, and has this length. It is the server's turn from now on. */
    public void serve(int lengthBytes) {
        serversTurn = true;
        credit(lengthBytes < SMALL_BYTES ? 0 : lengthBytes);
    }

    @Override
    void credit(long bytes) {
        reservedBytes = bytes;
        count();
    }

    private void count() {
        long bytes = Math.max(reservedBytes, heldBytes < SMALL_BYTES ? 0 : heldBytes);
        long awaited = serversTurn || waits() ? 0 : bytes;
        if (awaited != awaitedBytes) account.awaits(awaited - awaitedBytes, 0);
        awaitedBytes = awaited;
        count(bytes);
    }
}
