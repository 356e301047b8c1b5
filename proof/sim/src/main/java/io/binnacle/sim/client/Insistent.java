package io.binnacle.sim.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.client.etcd.Method;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.sim.world.ClientLink;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Violation;
import io.binnacle.sim.world.World;

/** A client that knows only one member and keeps sending it requests that need a quorum. */
public final class Insistent {

    private static final long TIMEOUT_NANOS = 1_000_000_000L;
    private static final long PAUSE_NANOS = 50_000_000L;
    private static final ByteString NO_KEY = ByteString.copyFromUtf8("nobody writes this");

    private final World world;
    private final Host host;
    private final ClientLink link;
    private int asked;
    private long answeredNanos;
    private long silenceNanosMax;
    private boolean over;

    /** Creates a client for a member that must respond from this point on. */
    public Insistent(World world, Host host, ClientLink link) {
        this.world = world;
        this.host = host;
        this.link = link;
        this.answeredNanos = world.now();
    }

    /** Sends the next request, cycling through a write, a read, and a query that only the leader can answer. */
    public void next() {
        if (over) return;
        switch (asked++ % 3) {
            case 0 ->
                ask(Rpc.delete(), DeleteRangeRequest.newBuilder().setKey(NO_KEY).build());
            case 1 -> ask(Rpc.range(), RangeRequest.newBuilder().setKey(NO_KEY).build());
            default ->
                ask(
                        Rpc.leaseTimeToLive(),
                        LeaseTimeToLiveRequest.newBuilder().setID(1).build());
        }
    }

    private <Q extends Message, T extends Message> void ask(Method<Q, T> method, Q request) {
        new Caller(world).unary(host, link, method, request, TIMEOUT_NANOS, answer -> {
            if (answer instanceof Answer.Answered<T>) {
                heard();
            } else {
                asked--; // retry the same request
            }
            world.after(PAUSE_NANOS, this::next);
        });
    }

    private void heard() {
        silenceNanosMax = Math.max(silenceNanosMax, world.now() - answeredNanos);
        answeredNanos = world.now();
    }

    /** Stops sending and checks the longest time without a response. */
    public void end(long silenceNanosAllowed) {
        if (!over) heard();
        over = true;
        world.note("host " + host.number() + " was silent for " + silenceNanosMax / 1_000_000 + " ms at most");
        if (silenceNanosMax <= silenceNanosAllowed) return;
        throw new Violation(
                "liveness",
                "host " + host.number() + " did not respond for " + silenceNanosMax / 1_000_000
                        + " ms, though a majority is up and connected");
    }
}
