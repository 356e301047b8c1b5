package io.binnacle.rpc.netty;

import io.binnacle.base.Bytes;
import io.binnacle.rpc.HttpClientCall;
import io.binnacle.rpc.HttpClientReceiver;
import io.binnacle.rpc.HttpTarget;
import io.binnacle.rpc.Loop;
import io.binnacle.rpc.Metadata;
import java.io.ByteArrayOutputStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Collects the response to one request of the HTTP client. */
final class Collected implements HttpClientReceiver {
    final CompletableFuture<Collected> done = new CompletableFuture<>();
    final CompletableFuture<Integer> head = new CompletableFuture<>();
    final ByteArrayOutputStream body = new ByteArrayOutputStream();
    final AtomicLong received = new AtomicLong();
    Metadata headers = Metadata.EMPTY;
    int status;
    String failure = "";

    @Override
    public void head(int code, Metadata fields) {
        status = code;
        headers = fields;
        head.complete(code);
    }

    @Override
    public void chunk(Bytes bytes) {
        received.addAndGet(bytes.length());
        if (body.size() < 1 << 20) body.write(bytes.array(), bytes.offset(), bytes.length());
    }

    @Override
    public void end() {
        if (!done.complete(this)) throw new AssertionError("ended twice");
    }

    @Override
    public void failed(String why) {
        failure = why;
        if (!done.complete(this)) throw new AssertionError("failed after the end");
    }

    Collected await() {
        return done.orTimeout(10, TimeUnit.SECONDS).join();
    }

    HttpClientCall get(NettyHttpClient client, Loop loop, HttpTarget target, String path, long timeoutNanos) {
        return client.open(loop, target, "GET", path, Metadata.EMPTY, 0, timeoutNanos, this);
    }
}
