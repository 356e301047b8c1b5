package io.binnacle.embedded;

import io.binnacle.base.Bytes;
import io.binnacle.rpc.HttpClient;
import io.binnacle.rpc.HttpClientCall;
import io.binnacle.rpc.HttpClientReceiver;
import io.binnacle.rpc.HttpTarget;
import io.binnacle.rpc.Loop;
import io.binnacle.rpc.Metadata;
import java.nio.ByteBuffer;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A peer client whose connections break as soon as a byte would cross a cut. Every connection between members is
 * dialled by one of them, so this covers both directions. Thread-safe.
 */
record FaultyPeers(HttpClient real, Predicate<HttpTarget> severed) implements HttpClient {

    @Override
    public HttpClientCall open(
            Loop loop,
            HttpTarget target,
            String method,
            String path,
            Metadata headers,
            long bodyBytes,
            long connectNanos,
            HttpClientReceiver receiver) {
        Line line = new Line(loop, () -> severed.test(target), receiver);
        if (line.passes()) line.call = real.open(loop, target, method, path, headers, bodyBytes, connectNanos, line);
        return line;
    }

    /** One request and its response. Confined to its loop once it is open. */
    private static final class Line implements HttpClientCall, HttpClientReceiver {
        private final Loop loop;
        private final BooleanSupplier severed;
        private final HttpClientReceiver receiver;
        private volatile @Nullable HttpClientCall call;
        private boolean broken;
        private boolean ended;

        Line(Loop loop, BooleanSupplier severed, HttpClientReceiver receiver) {
            this.loop = loop;
            this.severed = severed;
            this.receiver = receiver;
        }

        boolean passes() {
            if (!broken && severed.getAsBoolean()) {
                broken = true;
                loop.execute(() -> {
                    if (call != null) call.abort();
                    failed("network is unreachable");
                });
            }
            return !broken;
        }

        @Override
        public void write(Bytes bytes) {
            if (call != null && passes()) call.write(bytes);
        }

        @Override
        public void write(ByteBuffer bytes, Runnable sent) {
            if (call != null && passes()) call.write(bytes, sent);
        }

        @Override
        public boolean writable() {
            return call != null && !broken && call.writable();
        }

        @Override
        public void onWritable(Runnable resumed) {
            if (call != null) call.onWritable(resumed);
        }

        @Override
        public void endBody() {
            if (call != null && passes()) call.endBody();
        }

        @Override
        public void pause(boolean paused) {
            if (call != null) call.pause(paused);
        }

        @Override
        public void abort() {
            ended = true;
            if (call != null) call.abort();
        }

        @Override
        public void head(int status, Metadata headers) {
            if (passes()) receiver.head(status, headers);
        }

        @Override
        public void chunk(Bytes bytes) {
            if (passes()) receiver.chunk(bytes);
        }

        @Override
        public void end() {
            if (!passes()) return;
            ended = true;
            receiver.end();
        }

        @Override
        public void failed(String why) {
            if (ended) return;
            ended = true;
            receiver.failed(why);
        }
    }
}
