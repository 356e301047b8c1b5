package io.binnacle.prove.pressure;

import io.binnacle.api.etcdserverpb.LeaseGrantRequest;
import io.binnacle.api.etcdserverpb.LeaseGrantResponse;
import io.binnacle.api.etcdserverpb.LeaseKeepAliveRequest;
import io.binnacle.api.etcdserverpb.LeaseKeepAliveResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Grants leases and renews them at a third of their time to live, as etcd's client does. A lease is served if a renewal
 * still finds it after more than that time.
 */
record LeaseHolders(Role.Leases role) implements Player {
    private static final Duration TIME_TO_LIVE = Duration.ofSeconds(5);
    private static final Duration HELD = TIME_TO_LIVE.plusSeconds(1);
    private static final int GRANTS_AT_ONCE = 250;

    @Override
    public void play(Group group, GrpcConnection writer, Tally tally) {
        int holders = role.access().connections();
        Group.together(holders, holder -> {
            var _ = tally.passes(() -> hold((GrpcConnection) group.connection(holder), role.leases() / holders, tally));
        });
    }

    private static void hold(GrpcConnection connection, int count, Tally tally)
            throws IOException, InterruptedException {
        var stream = connection.open("Lease/LeaseKeepAlive", LeaseKeepAliveResponse.getDefaultInstance());
        List<Long> leases = new ArrayList<>();
        Set<Long> ended = new HashSet<>();
        long dueNanos = System.nanoTime();
        long endNanos = dueNanos + HELD.toNanos();
        for (boolean last = false; !last; ) {
            dueNanos = Math.min(dueNanos + TIME_TO_LIVE.toNanos() / 3, endNanos);
            while (leases.size() < count && (System.nanoTime() < dueNanos || dueNanos == endNanos)) {
                leases.addAll(grant(connection, Math.min(GRANTS_AT_ONCE, count - leases.size())));
            }
            Thread.sleep(Duration.ofNanos(dueNanos - System.nanoTime()));
            last = leases.size() == count && System.nanoTime() >= endNanos;
            for (long id : leases)
                stream.send(LeaseKeepAliveRequest.newBuilder().setID(id).build());
            for (int answered = 0; answered < leases.size(); answered++) {
                LeaseKeepAliveResponse response = stream.next();
                if (response.getTTL() <= 0) ended.add(response.getID());
            }
        }
        for (long id : leases) {
            tally.count(() -> {
                if (ended.contains(id)) throw new IOException("the lease ended");
            });
        }
    }

    private static List<Long> grant(Connection connection, int count) throws IOException, InterruptedException {
        var request =
                LeaseGrantRequest.newBuilder().setTTL(TIME_TO_LIVE.toSeconds()).build();
        List<Connection.Responses<LeaseGrantResponse>> calls = new ArrayList<>();
        while (calls.size() < count) {
            calls.add(connection.call("Lease/LeaseGrant", request, LeaseGrantResponse.getDefaultInstance()));
        }
        List<Long> ids = new ArrayList<>();
        for (var call : calls) ids.add(call.next().getID());
        return ids;
    }
}
