package io.binnacle.rpc.netty;

import io.binnacle.base.Bytes;
import io.binnacle.base.url.Lookups;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.CallHandler;
import io.binnacle.rpc.CallKind;
import io.binnacle.rpc.CallReceiver;
import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.Status;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiConsumer;

/** A server on a free loopback port that records the exceptions its services throw. */
final class TestServer implements AutoCloseable {

    static final Lookups<InetAddress, String> NO_NAMES = new Lookups<>(unused -> Lookups.Found.none("no names"));

    static final RpcMethod ECHO = unary("Echo", Call::reply);
    static final RpcMethod NEVER = unary("Never", (call, message) -> {});

    final ConcurrentLinkedQueue<Throwable> failures = new ConcurrentLinkedQueue<>();
    final RpcLoops loops = RpcLoops.start(1, "test-loop", failures::add);
    final RpcServer server;

    TestServer(RpcConfig config, HttpHandler http, RpcMethod... methods) throws IOException {
        server = serve(RpcServer.builder(loops).config(config).http(http).methods(List.of(methods)));
    }

    TestServer(HttpHandler http) throws IOException {
        this(RpcConfig.defaults(), http);
    }

    TestServer(RpcMethod... methods) throws IOException {
        this(RpcConfig.defaults(), exchange -> exchange.abort(), methods);
    }

    /** Starts a server on a free loopback port. */
    static RpcServer serve(RpcServer.Builder builder) throws IOException {
        RpcServer server = builder.bind(List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)));
        server.serve();
        return server;
    }

    static RpcMethod unary(String name, BiConsumer<Call, Bytes> answer) {
        return new RpcMethod("test.Test", name, CallKind.UNARY, onMessage(answer));
    }

    /** A handler that responds to each message independently. */
    static CallHandler onMessage(BiConsumer<Call, Bytes> answer) {
        return call -> new CallReceiver() {
            @Override
            public void message(Bytes message) {
                answer.accept(call, message);
            }

            @Override
            public void cancelled(Status why) {}
        };
    }

    int port() {
        return server.port();
    }

    @Override
    public void close() {
        server.close();
        loops.close();
        if (!failures.isEmpty()) throw new AssertionError("a service threw", failures.peek());
    }
}
