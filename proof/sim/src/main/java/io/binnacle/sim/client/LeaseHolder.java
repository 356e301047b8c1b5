package io.binnacle.sim.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.binnacle.api.etcdserverpb.LeaseGrantRequest;
import io.binnacle.api.etcdserverpb.LeaseGrantResponse;
import io.binnacle.api.etcdserverpb.LeaseKeepAliveRequest;
import io.binnacle.api.etcdserverpb.LeaseKeepAliveResponse;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.client.etcd.Method;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.sim.world.Violation;
import java.util.function.BiConsumer;

/** A client that holds one lease at a time, and logs what it learns of it. It stays with a host that responds. */
abstract class LeaseHolder extends Client {

    static final long TIMEOUT_NANOS = 3 * SECOND;

    /** Above every seed's request timeout, which bounds how long a member forwards a keep-alive that was given up. */
    private static final long FORWARDING_NANOS_MAX = 9 * SECOND;

    /** The id of the present lease, which an earlier one may have had. */
    long id;

    /** Whether a request for this id may still be on its way, so that it could strike the next lease. */
    boolean stray;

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
                stray = true;
                then.of(null);
            }
        });
    }

    /** Asks for a lease, and passes on its name and its seconds, or starts over. */
    final void grant(int ttlSecondsMax, boolean reuses, BiConsumer<Long, Long> then) {
        long lease = number * 100_000L + ++made;
        if (!reuses || stray || id == 0) {
            id = lease;
            stray = false;
            grant(lease, ttlSecondsMax, then);
            return;
        }
        var read =
                RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).build();
        send(Rpc.range(), read, TIMEOUT_NANOS, found -> {
            if (found == null) {
                next();
                return;
            }
            records.leases.add(new LeaseFact.Reused(
                    lease, world.now(), id, found.getHeader().getRevision()));
            grant(lease, ttlSecondsMax, then);
        });
    }

    private void grant(long lease, int ttlSecondsMax, BiConsumer<Long, Long> then) {
        long sent = world.now();
        var request = LeaseGrantRequest.newBuilder().setID(id).setTTL(random.nextLong(-1, ttlSecondsMax + 1));
        call(current(), Rpc.leaseGrant(), request.build(), answer -> {
            records.leases.add(new LeaseFact.Begun(lease, world.now()));
            if (answer instanceof Answer.Answered<LeaseGrantResponse>(var granted)) {
                records.completed(ClientKind.LEASES);
                records.leases.add(new LeaseFact.Promised(lease, sent, granted.getTTL()));
                records.liveLeases.add(id);
                records.granted.add(id);
                then.accept(lease, granted.getTTL());
            } else if (answer.toString().contains("lease already exists")) {
                throw new Violation("lease", "the id " + id + " is free, but: " + answer);
            } else {
                at++;
                stray = true;
                next();
            }
        });
    }

    final void renew(long lease, long timeoutNanos, Heard<LeaseKeepAliveResponse> then) {
        long sent = world.now();
        var request = LeaseKeepAliveRequest.newBuilder().setID(id).build();
        send(Rpc.leaseKeepAlive(), request, timeoutNanos, kept -> {
            records.leases.add(new LeaseFact.Begun(lease, world.now()));
            if (kept == null) records.leases.add(new LeaseFact.Begun(lease, sent + FORWARDING_NANOS_MAX));
            if (kept != null && kept.getTTL() > 0)
                records.leases.add(new LeaseFact.Promised(lease, sent, kept.getTTL()));
            then.of(kept);
        });
    }

    /** Asks for the lease's time to live, and runs {@code otherwise} unless the lease is gone. */
    final void askIfGone(long lease, Heard<LeaseTimeToLiveResponse> otherwise) {
        var request = LeaseTimeToLiveRequest.newBuilder().setID(id).build();
        send(Rpc.leaseTimeToLive(), request, TIMEOUT_NANOS, left -> {
            // an expired lease that still exists has a negative TTL
            if (left != null && left.getGrantedTTL() == 0) {
                gone(lease, "time-to-live");
            } else {
                otherwise.of(left);
            }
        });
    }

    final void gone(long lease, String how) {
        records.liveLeases.remove(Long.valueOf(id));
        records.leases.add(new LeaseFact.Gone(lease, world.now(), how));
        next();
    }
}
