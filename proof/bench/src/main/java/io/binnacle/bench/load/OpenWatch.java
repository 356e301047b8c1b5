package io.binnacle.bench.load;

import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/** One watcher on a connection of its own, which reads its events and drops them. */
public final class OpenWatch implements AutoCloseable {
    private static final long CREATE_SECONDS_MAX = 60;

    private final Connection connection;
    private volatile boolean ended;

    /** Creates the watcher and waits for the server to confirm it. */
    public OpenWatch(int port, Request create) throws IOException, InterruptedException {
        this(Connection.to(port), create);
    }

    /** The same on this connection, which it closes. */
    public OpenWatch(Connection connection, Request create) throws IOException, InterruptedException {
        this.connection = connection;
        CompletableFuture<byte[]> created = new CompletableFuture<>();
        ClientCall<byte[], byte[]> call = connection.stream(Method.WATCH);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(byte[] message) {
                        created.complete(message);
                        call.request(1);
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        ended = true;
                        created.completeExceptionally(new IOException("watch: " + status));
                    }
                },
                new Metadata());
        call.request(1);
        call.sendMessage(create.message());
        try {
            Connection.get(created, CREATE_SECONDS_MAX);
        } catch (IOException failed) {
            connection.close();
            throw failed;
        }
    }

    /** Whether its stream has ended. */
    public boolean hasEnded() {
        return ended;
    }

    @Override
    public void close() {
        connection.close();
    }
}
