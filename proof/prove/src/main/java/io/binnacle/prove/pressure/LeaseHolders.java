package io.binnacle.prove.pressure;

import io.binnacle.api.etcdserverpb.LeaseGrantResponse;
import io.binnacle.api.etcdserverpb.LeaseKeepAliveResponse;
import io.binnacle.prove.client.Kv;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Grants leases and renews them as etcd's client does: at once, and then a third of their time to live after each
 * response. A lease is served if a renewal still finds it after more than that time.
 */
record LeaseHolders(Role.Leases role) implements Clients {
    private static final Duration TIME_TO_LIVE = Duration.ofSeconds(5);
    private static final Duration HELD = TIME_TO_LIVE.plusSeconds(1);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final int GRANTS_AT_ONCE = 128;

    @Override
    public void run(Group group, GrpcConnection writer, Tally tally) {
        int holders = role.access().connections();
        Group.together(holders, number -> {
            new Holder((GrpcConnection) group.connection(number), role.leases() / holders, tally).hold();
        });
    }

    /** The leases of one connection. Many threads grant them, and one renews them. */
    private static final class Holder {
        private final GrpcConnection connection;
        private final Tally tally;
        private final AtomicInteger ungranted;
        private final AtomicInteger granters = new AtomicInteger(GRANTS_AT_ONCE);
        private final Map<Long, Long> dueNanosById = new ConcurrentHashMap<>();
        private final long endNanos = System.nanoTime() + HELD.toNanos();

        Holder(GrpcConnection connection, int leases, Tally tally) {
            this.connection = connection;
            this.tally = tally;
            ungranted = new AtomicInteger(leases);
        }

        void hold() {
            Group.together(GRANTS_AT_ONCE + 1, thread -> {
                var _ = tally.passes(thread == 0 ? this::renew : this::grant);
                if (thread > 0) granters.decrementAndGet();
            });
        }

        private void grant() throws IOException, InterruptedException {
            var request = Kv.grant(0, TIME_TO_LIVE.toSeconds());
            while (ungranted.getAndDecrement() > 0) {
                var granted =
                        connection.call("Lease/LeaseGrant", request.build(), LeaseGrantResponse.getDefaultInstance());
                dueNanosById.put(granted.next().getID(), System.nanoTime());
            }
        }

        private void renew() throws IOException, InterruptedException {
            var stream = connection.open("Lease/LeaseKeepAlive", LeaseKeepAliveResponse.getDefaultInstance());
            while (granters.get() > 0 || !dueNanosById.isEmpty()) {
                Thread.sleep(POLL_INTERVAL);
                long nowNanos = System.nanoTime();
                List<Long> due = dueNanosById.entrySet().stream()
                        .filter(lease -> lease.getValue() <= nowNanos)
                        .map(Map.Entry::getKey)
                        .toList();
                for (long id : due) stream.send(Kv.keepAlive(id).build());
                for (int left = due.size(); left > 0; left--) take(stream.next(), nowNanos >= endNanos);
            }
        }

        private void take(LeaseKeepAliveResponse response, boolean last) {
            if (response.getTTL() > 0 && !last) {
                long nextNanos = System.nanoTime() + TIME_TO_LIVE.toNanos() / 3;
                dueNanosById.replace(response.getID(), Math.min(nextNanos, endNanos));
            } else if (dueNanosById.remove(response.getID()) != null) {
                tally.count(() -> {
                    if (response.getTTL() <= 0) throw new IOException("the lease ended");
                });
            }
        }
    }
}
