package io.binnacle.member.replication.transport.http;

import io.binnacle.base.Bytes;
import io.binnacle.io.Offload;
import io.binnacle.io.SystemClock;
import io.binnacle.io.SystemDisk;
import io.binnacle.io.VirtualThreadOffload;
import io.binnacle.member.replication.transport.Transport;
import io.binnacle.member.state.commands.SemVer;
import io.binnacle.rpc.HttpRoutes;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.netty.NettyHttpClient;
import io.binnacle.rpc.netty.RpcLoops;
import io.binnacle.rpc.netty.RpcServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** A transport with a loopback listener, and a few queues in place of consensus. */
final class TestMember extends QueueInbox implements AutoCloseable {

    static final long CLUSTER = 0xc105;
    private static final long MILLI = TimeUnit.MILLISECONDS.toNanos(1);

    /** Short timeouts: streams are dropped after 1.2 s of silence. */
    static final PeerLimits LIMITS = new PeerLimits(
            1000 * MILLI,
            1200 * MILLI,
            300 * MILLI,
            50 * MILLI,
            2000 * MILLI,
            5000 * MILLI,
            10_000 * MILLI,
            1L << 30,
            PeerLimits.PIECE_BYTES);

    final ConcurrentLinkedQueue<Throwable> failures = new ConcurrentLinkedQueue<>();
    final ConcurrentLinkedQueue<String> changes = new ConcurrentLinkedQueue<>(); // reachability changes
    final AtomicLong sentBytes = new AtomicLong();
    final LocalPeer self;
    final RaftTransport transport;
    final int port;
    private final RpcLoops loops;
    private final PeerRoutes routes;
    private final RpcServer server;

    static TestMember start(long id, Path folder) throws IOException {
        return start(id, folder, 0);
    }

    static TestMember start(long id, Path folder, int port) throws IOException {
        return new TestMember(new LocalPeer(id, CLUSTER, List.of("http://127.0.0.1:1"), SemVer.SERVER), folder, port);
    }

    TestMember(LocalPeer self, Path folder, int onPort) throws IOException {
        this(self, folder, null, onPort);
    }

    TestMember(LocalPeer self, Path folder, @Nullable Offload disk, int onPort) throws IOException {
        this.self = self;
        loops = RpcLoops.start(1, "member-" + Long.toHexString(self.id()), failures::add);
        VirtualThreadOffload offload = new VirtualThreadOffload("offload", failures::add);
        NettyHttpClient http = new NettyHttpClient(loops, null);
        transport = new RaftTransport(self, this, loops.loops(), http, new SystemClock(), offload, events(), LIMITS);

        routes = new PeerRoutes(transport, new SnapshotFolder(new SystemDisk(), folder, disk == null ? offload : disk));
        server = listen(onPort);
        port = server.port();
    }

    private PeerEvents events() {
        return new PeerEvents() {
            @Override
            public void active(long id, boolean active) {
                changes.add((active ? "+" : "-") + Long.toHexString(id));
            }

            @Override
            public void sent(long to, long bytes) {
                sentBytes.addAndGet(bytes);
            }
        };
    }

    private RpcServer listen(int onPort) throws IOException {
        RpcServer bound = RpcServer.builder(loops)
                .http(routes.addTo(HttpRoutes.builder(exchange -> exchange.respond(404, Metadata.EMPTY, Bytes.EMPTY)))
                        .build())
                .bind(List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), onPort)));
        bound.serve();
        return bound;
    }

    /** Closes the listener and all inbound connections. */
    void deaf() {
        server.close();
    }

    List<String> urls() {
        return List.of("http://127.0.0.1:" + port);
    }

    /** Adds two members as each other's peers. */
    static void acquaint(TestMember one, TestMember other) {
        one.transport.addPeer(other.self.id(), other.urls());
        other.transport.addPeer(one.self.id(), one.urls());
    }

    boolean active(TestMember other) {
        return transport.activeSince(other.self.id()) != Transport.INACTIVE;
    }

    /** Whether both streams to the other member are established. */
    boolean streamsTo(TestMember other) {
        return streamsTo(other.self.id());
    }

    boolean streamsTo(long id) {
        PeerLink link = transport.peer(id);
        return link != null && link.writer(StreamKind.APPEND) != null && link.writer(StreamKind.MESSAGE) != null;
    }

    /** Polls until the condition holds; fails after 20 s. */
    static void until(String what, BooleanSupplier holds) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
        while (!holds.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) throw new AssertionError("not within 20 s: " + what);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(2));
        }
    }

    @Override
    public void close() {
        transport.removeAll();
        deaf();
        loops.close();
        if (!failures.isEmpty()) throw new AssertionError("a loop failed", failures.peek());
    }
}
