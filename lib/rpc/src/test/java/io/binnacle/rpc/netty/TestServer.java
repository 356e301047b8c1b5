package io.binnacle.rpc.netty;

import static org.junit.jupiter.api.Assertions.assertAll;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.url.Lookups;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.CallHandler;
import io.binnacle.rpc.CallKind;
import io.binnacle.rpc.CallReceiver;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.Status;
import io.binnacle.rpc.TlsSettings;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.epoll.Epoll;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** An event loop for servers on free loopback ports. It records the exceptions that their services throw. */
public final class TestServer implements AutoCloseable {

    static final Lookups<InetAddress, String> NO_NAMES = new Lookups<>(unused -> Lookups.Found.none("no names"));

    static final RpcMethod ECHO = unary("Echo", Call::reply);
    static final RpcMethod NEVER = unary("Never", (call, message) -> {});

    final ConcurrentLinkedQueue<Throwable> failures = new ConcurrentLinkedQueue<>();
    final RpcLoops loops;
    private final List<AutoCloseable> opened = new ArrayList<>();
    private @Nullable RpcServer newest;

    public TestServer() {
        this(ServerMemory.ofProcess(), System::nanoTime);
    }

    /** {@code nanoTime} drives the {@link LoopClock}. */
    TestServer(ServerMemory memory, LongSupplier nanoTime) {
        this(Epoll.isAvailable(), memory, nanoTime);
    }

    TestServer(boolean epoll, ServerMemory memory, LongSupplier nanoTime) {
        loops = RpcLoops.start(epoll, 1, "test-loop", memory, nanoTime, failures::add);
    }

    public TestServer serve(RpcMethod... methods) {
        return serve(RpcConfig.defaults(), methods);
    }

    public TestServer serve(RpcConfig config, RpcMethod... methods) {
        return serve(builder().config(config).http(HttpExchange::abort).methods(List.of(methods)));
    }

    public TestServer serve(HttpHandler http) {
        return serve(builder().http(http));
    }

    public RpcServer.Builder builder() {
        return RpcServer.builder(loops);
    }

    /** Starts a server. The methods below mean the newest one. */
    public TestServer serve(RpcServer.Builder builder) {
        try {
            newest = own(builder.bind(List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))));
        } catch (IOException noPort) {
            throw new UncheckedIOException(noPort);
        }
        newest.serve();
        return this;
    }

    public TestServer serve(RpcServer.Builder builder, TlsSettings tls, Consumer<String> refusals)
            throws IOException, GeneralSecurityException {
        return serve(builder.encryption(
                new TlsEncryption(tls, NO_NAMES, (remote, name, chain, why) -> refusals.accept(why))));
    }

    public RpcServer running() {
        return Check.present(newest);
    }

    public int port() {
        return running().port();
    }

    RawClient client() throws IOException {
        return own(RawClient.open(port()));
    }

    HttpConversation talk() throws IOException {
        return own(new HttpConversation(this));
    }

    /** The heap that the connections hold, as their loop sees it. */
    long heldBytes() {
        return CompletableFuture.supplyAsync(loops.memory().heap()::used, loops.at(0)::execute)
                .join();
    }

    /** A channel of grpc-java to this port, which may be that of a relay. */
    ManagedChannel channel(int port) {
        ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", port)
                .usePlaintext()
                .maxInboundMessageSize(16 << 20)
                .build();
        opened.add(() -> channel.shutdownNow().awaitTermination(5, TimeUnit.SECONDS));
        return channel;
    }

    /** Closes it at the end, before all that was opened earlier. */
    <T extends AutoCloseable> T own(T resource) {
        opened.add(resource);
        return resource;
    }

    static RpcMethod unary(String name, BiConsumer<Call, Bytes> answer) {
        return new RpcMethod("test.Test", name, CallKind.UNARY, onMessage(answer));
    }

    /** A handler that responds to each message independently. */
    public static CallHandler onMessage(BiConsumer<Call, Bytes> answer) {
        return call -> new CallReceiver() {
            @Override
            public void message(Bytes message) {
                answer.accept(call, message);
            }

            @Override
            public void cancelled(Status why) {}
        };
    }

    @Override
    public void close() {
        assertAll(opened.reversed().stream().map(resource -> resource::close));
        loops.close();
        if (!failures.isEmpty()) throw new AssertionError("a service threw", failures.peek());
    }
}
