package io.binnacle.proxy.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.HeapShares;
import io.binnacle.client.Channel;
import io.binnacle.client.ChannelSettings;
import io.binnacle.client.Endpoint;
import io.binnacle.rpc.netty.RpcLoops;
import io.binnacle.rpc.netty.RpcServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** A proxy on an ephemeral port, and a client connected to it. */
final class ProxyUnderTest implements AutoCloseable {

    private static final ProxySettings PLAIN = new ProxySettings("", "host", "", "", 0, 0, false, "");

    private final Upstream upstream;
    private final RpcLoops loops = RpcLoops.start(2, "proxy", Throwable::printStackTrace);
    private final GrpcProxy proxy;
    private final RpcServer server;
    private final Channel channel;

    ProxyUnderTest(FakeMember... members) throws IOException {
        this(PLAIN, members);
    }

    ProxyUnderTest(ProxySettings settings, FakeMember... members) throws IOException {
        this(settings, Arrays.stream(members).map(FakeMember::endpoint).toList());
    }

    ProxyUnderTest(ProxySettings settings, List<String> endpoints) throws IOException {
        this(settings, new Upstream(channel(endpoints), 1 << 20));
    }

    /** A proxy whose members' budgets are those of this heap. */
    ProxyUnderTest(HeapShares heap, List<String> endpoints) throws IOException {
        this(PLAIN, new Upstream(channel(endpoints), 1 << 20, heap));
    }

    private ProxyUnderTest(ProxySettings settings, Upstream upstream) throws IOException {
        this.upstream = upstream;
        proxy = new GrpcProxy(upstream, settings);
        server = RpcServer.builder(loops)
                .methods(proxy.methods())
                .bind(List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)));
        server.serve();
        channel = new Channel(channel(List.of(endpoint())));
    }

    static ChannelSettings channel(List<String> endpoints) {
        return new ChannelSettings(
                endpoints.stream().map(Endpoint::of).toList(),
                null,
                false,
                "",
                "test",
                Integer.MAX_VALUE,
                0,
                1,
                false,
                work -> Thread.ofVirtual().unstarted(work));
    }

    static void await(BooleanSupplier condition) throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).as("waited too long").isLessThan(end);
            TimeUnit.MILLISECONDS.sleep(1);
        }
    }

    Upstream upstream() {
        return upstream;
    }

    String endpoint() {
        return "127.0.0.1:" + server.port();
    }

    GrpcProxy proxy() {
        return proxy;
    }

    Channel client() {
        return channel;
    }

    @Override
    public void close() {
        channel.close();
        server.close();
        proxy.close();
        loops.close();
    }
}
