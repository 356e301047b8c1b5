package io.binnacle.bench.load;

import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.io.IOException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A call with a stream in each direction. It also ends with its connection. For one thread at a time. */
public final class Duplex implements AutoCloseable {

    private static final int UNTAKEN_MAX = 4096;
    private static final long SECONDS_MAX = 60;

    private final ClientCall<byte[], byte[]> call;
    private final BlockingQueue<byte[]> responses = new LinkedBlockingQueue<>(UNTAKEN_MAX);
    private volatile @Nullable Status end;
    private int taken;

    public Duplex(Connection connection, Method method) {
        call = connection.stream(method);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(byte[] message) {
                        responses.add(message);
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        end = status;
                    }
                },
                new Metadata());
        call.request(UNTAKEN_MAX);
    }

    public void send(Request request) {
        call.sendMessage(request.message());
    }

    /** Waits for the next response. */
    public byte[] take() throws IOException, InterruptedException {
        byte[] response = responses.poll(SECONDS_MAX, TimeUnit.SECONDS);
        if (response == null) throw new IOException("no response on a stream, whose status is " + end);
        if (++taken % (UNTAKEN_MAX / 2) == 0) call.request(UNTAKEN_MAX / 2); // each request wakes the event loop
        return response;
    }

    @Override
    public void close() {
        call.cancel("closed", null);
    }
}
