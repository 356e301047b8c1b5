package io.binnacle.member.service;

import io.binnacle.base.Bytes;
import io.binnacle.rpc.CallReceiver;
import io.binnacle.rpc.Loop;
import io.binnacle.rpc.MessageBody;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.Status;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/** A call whose client takes a long answer as the test says, on a loop whose time the test moves. */
final class SlowClient extends TestCall {

    private final CallReceiver receiver;
    private final ArrayDeque<Runnable> timers = new ArrayDeque<>();
    private long nanos;
    private @Nullable MessageBody body;
    private long left;
    final ByteArrayOutputStream taken = new ByteArrayOutputStream();

    /** Begins a call. */
    SlowClient(RpcMethod method, Bytes request) {
        receiver = method.handler().start(this);
        receiver.message(request);
    }

    /** The client leaves. */
    void leave() {
        status = Status.OK;
        receiver.cancelled(Status.OK);
        if (body != null) body.close();
    }

    /** Takes so many more bytes, or all that are left. */
    void take(long bytes) {
        for (long wanted = Math.min(bytes, left); wanted > 0; ) {
            Bytes piece = java.util.Objects.requireNonNull(body).next((int) Math.min(wanted, 1 << 16));
            taken.writeBytes(piece.toByteArray());
            wanted -= piece.length();
            left -= piece.length();
        }
    }

    /** Whether an answer has begun. */
    boolean answered() {
        return body != null || taken.size() > 0;
    }

    /** Lets time pass and runs what was to run meanwhile, once. */
    void pass(long moreNanos) {
        nanos += moreNanos;
        for (int due = timers.size(); due > 0; due--) timers.remove().run();
    }

    /** What waits for its time. */
    int timers() {
        return timers.size();
    }

    @Override
    public Loop loop() {
        return new Loop() {
            @Override
            public void execute(Runnable task) {
                task.run();
            }

            @Override
            public boolean inLoop() {
                return true;
            }

            @Override
            public Timer schedule(Runnable task, long delayNanos) {
                timers.add(task);
                return () -> timers.remove(task);
            }

            @Override
            public int index() {
                return 0;
            }

            @Override
            public int count() {
                return 1;
            }

            @Override
            public long nanoTime() {
                return nanos;
            }
        };
    }

    @Override
    public void send(Bytes message) {
        if (!ended()) taken.writeBytes(message.toByteArray());
    }

    @Override
    public void send(long length, MessageBody source) {
        body = source;
        left = length;
    }
}
