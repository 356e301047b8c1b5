package io.binnacle.proxy.grpc;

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

/** A proxy on an ephemeral port, and a client connected to it. */
final class ProxyUnderTest implements AutoCloseable {

    private final RpcLoops loops = RpcLoops.start(2, "proxy", Throwable::printStackTrace);
    private final GrpcProxy proxy;
    private final RpcServer server;
    private final Channel channel;

    ProxyUnderTest(FakeMember... members) throws IOException {
        this(new ProxySettings("", "host", "", "", 0, 0, false, ""), members);
    }

    ProxyUnderTest(ProxySettings settings, FakeMember... members) throws IOException {
        this(settings, Arrays.stream(members).map(FakeMember::endpoint).toList());
    }

    ProxyUnderTest(ProxySettings settings, List<String> endpoints) throws IOException {
        proxy = new GrpcProxy(new Upstream(channel(endpoints), 1 << 20), settings);
        server = RpcServer.builder(loops)
                .methods(proxy.methods())
                .bind(List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)));
        server.serve();
        channel = new Channel(channel(List.of("127.0.0.1:" + server.port())));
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
