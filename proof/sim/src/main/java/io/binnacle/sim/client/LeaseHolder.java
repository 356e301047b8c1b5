package io.binnacle.sim.client;

import com.google.protobuf.Message;
import io.binnacle.api.etcdserverpb.LeaseGrantRequest;
import io.binnacle.api.etcdserverpb.LeaseKeepAliveRequest;
import io.binnacle.api.etcdserverpb.LeaseKeepAliveResponse;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.binnacle.client.etcd.Method;
import io.binnacle.client.etcd.Rpc;
import java.util.function.BiConsumer;

/** A client that holds one lease at a time, and logs what it learns of it. It stays with a host that responds. */
abstract class LeaseHolder extends Client {

    static final long TIMEOUT_NANOS = 3 * SECOND;

    /** Above every seed's request timeout, which bounds how long a member forwards a keep-alive that was given up. */
    private static final long FORWARDING_NANOS_MAX = 9 * SECOND;

    private int made;

    LeaseHolder(Workload workload, String name) {
        super(workload, name, TIMEOUT_NANOS);
    }

    /** Starts on a new lease after a delay. */
    abstract void next();

    /** Sends a request. On failure the callback gets null and the next request goes to another host. */
    final <Q extends Message, T extends Message> void send(Method<Q, T> method, Q request, long nanos, Heard<T> then) {
        call(current(), method, request, nanos, answer -> {
            if (answer instanceof Answer.Answered<T>(T response)) {
                records.completed(ClientKind.LEASES);
                then.of(response);
            } else {
                at++;
                then.of(null);
            }
        });
    }

    /** Asks for a lease of at least two seconds, and passes on its id and its seconds, or starts over. */
    final void grant(int ttlSecondsMax, BiConsumer<Long, Long> then) {
        long id = number * 100_000L + ++made;
        long sent = world.now();
        long ttlSeconds = 2L + random.nextInt(ttlSecondsMax - 1);
        var request = LeaseGrantRequest.newBuilder().setID(id).setTTL(ttlSeconds);
        send(Rpc.leaseGrant(), request.build(), TIMEOUT_NANOS, granted -> {
            records.leases.add(new LeaseFact.Begun(id, world.now()));
            if (granted == null) {
                next();
                return;
            }
            records.leases.add(new LeaseFact.Promised(id, sent, granted.getTTL()));
            records.leaseLives(id, true);
            then.accept(id, granted.getTTL());
        });
    }

    final void renew(long id, long timeoutNanos, Heard<LeaseKeepAliveResponse> then) {
        long sent = world.now();
        var request = LeaseKeepAliveRequest.newBuilder().setID(id).build();
        send(Rpc.leaseKeepAlive(), request, timeoutNanos, kept -> {
            records.leases.add(new LeaseFact.Begun(id, world.now()));
            if (kept == null) records.leases.add(new LeaseFact.Begun(id, sent + FORWARDING_NANOS_MAX));
            if (kept != null && kept.getTTL() > 0) records.leases.add(new LeaseFact.Promised(id, sent, kept.getTTL()));
            then.of(kept);
        });
    }

    /** Asks for the lease's time to live, and runs {@code otherwise} unless the lease is gone. */
    final void askIfGone(long id, Heard<LeaseTimeToLiveResponse> otherwise) {
        var request = LeaseTimeToLiveRequest.newBuilder().setID(id).build();
        send(Rpc.leaseTimeToLive(), request, TIMEOUT_NANOS, left -> {
            // an expired lease that still exists has a negative TTL
            if (left != null && left.getGrantedTTL() == 0) {
                gone(id, "time-to-live");
            } else {
                otherwise.of(left);
            }
        });
    }

    final void gone(long id, String how) {
        records.leaseLives(id, false);
        records.leases.add(new LeaseFact.Gone(id, world.now(), how));
        next();
    }
}
