package io.binnacle.sim.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.api.etcdserverpb.DeleteRangeResponse;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RangeResponse;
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
                ask(
                        "KV/DeleteRange",
                        DeleteRangeRequest.newBuilder().setKey(NO_KEY).build(),
                        DeleteRangeResponse.parser());
            case 1 -> ask("KV/Range", RangeRequest.newBuilder().setKey(NO_KEY).build(), RangeResponse.parser());
            default ->
                ask(
                        "Lease/LeaseTimeToLive",
                        LeaseTimeToLiveRequest.newBuilder().setID(1).build(),
                        LeaseTimeToLiveResponse.parser());
        }
    }

    private <T extends Message> void ask(String method, Message request, Parser<T> parser) {
        new Rpc(world).unary(host, link, "/etcdserverpb." + method, request, parser, TIMEOUT_NANOS, answer -> {
            if (answer instanceof Rpc.Answered<T>) {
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
