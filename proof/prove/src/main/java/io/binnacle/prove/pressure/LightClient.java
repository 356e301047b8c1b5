package io.binnacle.prove.pressure;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.LeaseGrantResponse;
import io.binnacle.api.etcdserverpb.LeaseKeepAliveResponse;
import io.binnacle.api.etcdserverpb.PutResponse;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.pressure.Tally.WrongResponse;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * A client beside the workload that puts a small value, awaits its event, gets it, and renews a lease. It has an event
 * loop of its own, so that the workload does not delay it within this process. For one thread at a time.
 */
final class LightClient implements AutoCloseable {
    private static final String KEY = "light";
    private static final int VALUE_BYTES = 5000;
    private static final long LEASE_SECONDS = 600;

    /** The longest wait for one step. */
    record Wait(String step, long millis) {
        @Override
        public String toString() {
            return millis + " ms for " + step;
        }
    }

    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final GrpcConnection connection;
    private final GrpcConnection.Call<WatchResponse> events;
    private final GrpcConnection.Call<LeaseKeepAliveResponse> renewals;
    private final boolean renews;
    private long lease;
    private int rounds;
    private long stepBeganNanos;
    private Wait longest = new Wait("nothing", 0);

    LightClient(InetSocketAddress server, boolean renews, Tally tally) {
        this.renews = renews;
        connection = new GrpcConnection(
                server, grpc -> grpc.eventLoopGroup(loop).channelType(NioSocketChannel.class), tally::loseConnection);
        events = connection.call("Watch/Watch", Watchers.request(KEY, 0, false), WatchResponse.getDefaultInstance());
        renewals = connection.open("Lease/LeaseKeepAlive", LeaseKeepAliveResponse.getDefaultInstance());
    }

    /** Makes a first round that is not timed, since a server's first call of each kind is slow without any workload. */
    void prepare() throws IOException, InterruptedException {
        events.next();
        var grant = Kv.grant(0, LEASE_SECONDS).build();
        lease = connection
                .call("Lease/LeaseGrant", grant, LeaseGrantResponse.getDefaultInstance())
                .next()
                .getID();
        round();
        longest = new Wait("nothing", 0);
    }

    void round() throws IOException, InterruptedException {
        ByteString value = Group.value(rounds++, VALUE_BYTES);
        stepBeganNanos = System.nanoTime();
        connection
                .call("KV/Put", Kv.put(KEY, "").setValue(value).build(), PutResponse.getDefaultInstance())
                .next();
        time("a put");
        WatchResponse event = events.next();
        time("an event");
        if (event.getCanceled()) throw new Tally.Refusal("cancelled, compacted at " + event.getCompactRevision());
        if (event.getEventsCount() != 1
                || !event.getEvents(0).getKv().getValue().equals(value)) {
            throw new WrongResponse("the event is not that of put " + rounds);
        }
        RangeResponse read = connection
                .call("KV/Range", Kv.get(KEY).build(), RangeResponse.getDefaultInstance())
                .next();
        time("a get");
        if (read.getKvsCount() != 1 || !read.getKvs(0).getValue().equals(value)) {
            throw new WrongResponse("the value is not that of put " + rounds);
        }
        if (!renews) return;
        renewals.send(Kv.keepAlive(lease).build());
        if (renewals.next().getTTL() <= 0) throw new IOException("the lease ended");
        time("a renewal");
    }

    private void time(String step) {
        long nowNanos = System.nanoTime();
        long millis = Duration.ofNanos(nowNanos - stepBeganNanos).toMillis();
        if (millis > longest.millis) longest = new Wait(step, millis);
        stepBeganNanos = nowNanos;
    }

    Wait longest() {
        return longest;
    }

    @Override
    public void close() {
        connection.close();
        var _ = loop.shutdownGracefully(1, 5, TimeUnit.SECONDS);
    }
}
