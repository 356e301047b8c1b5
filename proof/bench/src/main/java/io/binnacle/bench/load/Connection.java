package io.binnacle.bench.load;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.binnacle.api.kv.WatchResponse;
import io.grpc.CallOptions;
import io.grpc.ChannelCredentials;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.TlsChannelCredentials;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollIoHandler;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollSocketChannel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** One HTTP/2 connection to a server on loopback. Thread-safe. */
public final class Connection implements AutoCloseable {

    /** One event loop shared by all load connections, so that they use at most one CPU. */
    private static final EventLoopGroup LOOP = loop("load");
    /** A separate loop, so that connections whose latency is measured never wait for the others' incoming data. */
    private static final EventLoopGroup PACED = loop("paced");

    private static final int MESSAGE_BYTES_MAX = 1 << 30;
    private static final long CLOSE_SECONDS_MAX = 10;

    private final ManagedChannel channel;

    private Connection(ManagedChannel channel) {
        this.channel = channel;
    }

    private static EventLoopGroup loop(String name) {
        return new MultiThreadIoEventLoopGroup(
                1, Thread.ofPlatform().daemon().name(name).factory(), EpollIoHandler.newFactory());
    }

    /** A connection that is opened on the first call. */
    public static Connection to(int port) {
        return new Connection(builder(port, LOOP).build());
    }

    /** A connection with TLS, which trusts {@code ca.crt} of the folder and presents its {@code client.crt}. */
    public static Connection secure(int port, Path certificates) throws IOException {
        ChannelCredentials credentials = TlsChannelCredentials.newBuilder()
                .trustManager(certificates.resolve("ca.crt").toFile())
                .keyManager(
                        certificates.resolve("client.crt").toFile(),
                        certificates.resolve("client.key").toFile())
                .build();
        return new Connection(configured(NettyChannelBuilder.forAddress("127.0.0.1", port, credentials), LOOP)
                .build());
    }

    /** A connection for a paced load. */
    static Connection paced(int port) {
        return new Connection(builder(port, PACED).build());
    }

    /** A client that knows all members, as etcd's does: each call goes to the next one that it is connected to. */
    static Connection balanced(List<Integer> ports) {
        String target = KnownMembers.target(ports);
        return new Connection(configured(NettyChannelBuilder.forTarget(target).usePlaintext(), PACED)
                .defaultLoadBalancingPolicy("round_robin")
                .build());
    }

    private static NettyChannelBuilder builder(int port, EventLoopGroup loop) {
        return configured(NettyChannelBuilder.forAddress("127.0.0.1", port).usePlaintext(), loop);
    }

    private static NettyChannelBuilder configured(NettyChannelBuilder builder, EventLoopGroup loop) {
        return builder.directExecutor()
                .eventLoopGroup(loop)
                .channelType(EpollSocketChannel.class)
                .maxInboundMessageSize(MESSAGE_BYTES_MAX);
    }

    /** Receives a call's outcome on the event loop. Must not block. */
    @FunctionalInterface
    interface Answer {
        /** The response is null unless the status is OK. */
        void ended(Status status, byte @Nullable [] response);
    }

    /** Starts a unary call. */
    void call(Method method, byte[] message, Answer answer) {
        ClientCall<byte[], byte[]> call = channel.newCall(method.descriptor(), CallOptions.DEFAULT);
        call.start(
                new ClientCall.Listener<>() {
                    private byte @Nullable [] response;

                    @Override
                    public void onMessage(byte[] message) {
                        response = message;
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        answer.ended(status, response);
                    }
                },
                new Metadata());
        call.request(2); // one would do; two also requests the half-close right away
        call.sendMessage(message);
        call.halfClose();
    }

    /** Makes a unary call, and completes with its status. */
    public CompletableFuture<Status> ended(Request request) {
        CompletableFuture<Status> ended = new CompletableFuture<>();
        call(request.method(), request.message(), (status, _) -> ended.complete(status));
        return ended;
    }

    void reconnect() {
        channel.resetConnectBackoff();
    }

    /** Creates a call whose messages the caller handles directly. */
    ClientCall<byte[], byte[]> stream(Method method) {
        return channel.newCall(method.descriptor(), CallOptions.DEFAULT);
    }

    /**
     * Makes a unary call and waits for its response.
     *
     * @throws IOException if it fails or times out; the message contains the status
     */
    public byte[] await(Request request, long secondsMax) throws IOException, InterruptedException {
        CompletableFuture<byte[]> done = new CompletableFuture<>();
        call(request.method(), request.message(), (status, response) -> {
            if (status.isOk() && response != null) {
                done.complete(response);
            } else {
                done.completeExceptionally(new IOException(request.method().path() + ": " + status));
            }
        });
        return get(done, secondsMax);
    }

    /** Reads a server stream to its end and returns the total size of its messages in bytes. */
    public long drain(Request request, long secondsMax) throws IOException, InterruptedException {
        return read(request, _ -> false, secondsMax);
    }

    /** Watches until so many events have arrived, and returns the total size of the responses in bytes. */
    public long replay(Request watch, long events, long secondsMax) throws IOException, InterruptedException {
        long[] left = {events};
        return read(watch, response -> (left[0] -= eventsIn(response)) <= 0, secondsMax);
    }

    /** Parses no event, so that the client takes little of the machine. */
    private static int eventsIn(byte[] watchResponse) {
        CodedInputStream fields = CodedInputStream.newInstance(watchResponse);
        int events = 0;
        try {
            for (int tag = fields.readTag(); tag != 0 && fields.skipField(tag); tag = fields.readTag()) {
                if (WireFormat.getTagFieldNumber(tag) == WatchResponse.EVENTS_FIELD) events++;
            }
        } catch (IOException malformed) {
            throw new UncheckedIOException(malformed);
        }
        return events;
    }

    private long read(Request request, Predicate<byte[]> isLast, long secondsMax)
            throws IOException, InterruptedException {
        CompletableFuture<Long> done = new CompletableFuture<>();
        ClientCall<byte[], byte[]> call = stream(request.method());
        call.start(
                new ClientCall.Listener<>() {
                    private long bytes;

                    @Override
                    public void onMessage(byte[] message) {
                        bytes += message.length;
                        if (isLast.test(message)) {
                            done.complete(bytes);
                            call.cancel("all has arrived", null);
                        } else {
                            call.request(1);
                        }
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        if (status.isOk()) {
                            done.complete(bytes);
                        } else {
                            done.completeExceptionally(
                                    new IOException(request.method().path() + ": " + status));
                        }
                    }
                },
                new Metadata());
        call.request(2);
        call.sendMessage(request.message());
        if (request.method() != Method.WATCH) call.halfClose();
        return get(done, secondsMax);
    }

    static <T> T get(CompletableFuture<T> done, long secondsMax) throws IOException, InterruptedException {
        try {
            return done.get(secondsMax, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new IOException(e.getCause());
        } catch (TimeoutException e) {
            throw new IOException("no answer within " + secondsMax + " s", e);
        }
    }

    @Override
    public void close() {
        channel.shutdownNow();
        try {
            channel.awaitTermination(CLOSE_SECONDS_MAX, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
