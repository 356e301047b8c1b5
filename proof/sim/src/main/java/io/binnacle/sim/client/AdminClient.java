package io.binnacle.sim.client;

import io.binnacle.api.etcdserverpb.CompactionRequest;
import io.binnacle.api.etcdserverpb.HashKVRequest;
import io.binnacle.api.etcdserverpb.HashKVResponse;
import io.binnacle.api.etcdserverpb.SnapshotRequest;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.sim.world.Host;
import java.util.function.Consumer;

/** Periodically compacts, defragments, saves snapshots and compares hashes. */
final class AdminClient extends Client {

    private static final long TIMEOUT_NANOS = 6_000_000_000L;
    private static final long PAUSE_NANOS_MAX = 1_500_000_000L;
    /** Placeholder host number for a hash that did not come from a host. */
    private static final int SAVED = 0;

    /** The most revisions that a compaction keeps. In some seeds that is all of them. */
    private final int keptMax = workload.lean ? 4 << (2 * random.nextInt(5)) : 30;

    AdminClient(Workload workload) {
        super(workload, "admin-client", TIMEOUT_NANOS);
    }

    void next() {
        long pauseNanosMax = workload.lean && !records.calm() ? 3 * PAUSE_NANOS_MAX : PAUSE_NANOS_MAX;
        after(pauseNanosMax, this::act);
    }

    private void act() {
        Host host = anybody();
        switch (random.nextInt(8)) {
            case 0, 1, 2 -> compact(host);
            case 3 -> defragment(host);
            case 4 -> snapshot(host);
            default ->
                hash(host, Math.max(0, requests.draw(HashKVRequest.newBuilder()).getRevision()));
        }
    }

    private void compact(Host host) {
        long revision = workload.knownRevision() - random.nextInt(keptMax);
        if (random.nextInt(12) == 0) revision += 1_000_000;
        if (revision < 2) {
            next();
            return;
        }
        CompactionRequest request = requests.draw(CompactionRequest.newBuilder().setRevision(revision))
                .build();
        Operation operation = new Operation(number, request, world.now());
        records.operations.add(operation);
        call(host, Rpc.compact(), request, answer -> {
            if (operation.ended(answer, world.now())) records.completed(ClientKind.UPKEEP);
            next();
        });
    }

    private void defragment(Host host) {
        defragment(host, done -> {
            if (done != null) records.completed(ClientKind.UPKEEP);
            next();
        });
    }

    private void hash(Host host, long revision) {
        HashKVRequest request = HashKVRequest.newBuilder().setRevision(revision).build();
        Operation operation = new Operation(number, request, world.now());
        call(host, Rpc.hashKv(), request, answer -> {
            if (operation.ended(answer, world.now())) records.completed(ClientKind.UPKEEP);
            if (operation.outcome() == Operation.Outcome.REFUSED) records.operations.add(operation);
            if (operation.response() instanceof HashKVResponse hash && !world.isCorrupted())
                workload.hashes().add(host.number(), hash);
            next();
        });
    }

    /** Saves a snapshot, then asks a member for its hash at the same revision. */
    private void snapshot(Host host) {
        Operation access = access(host, SnapshotRequest.getDefaultInstance()).operation();
        Consumer<Backup> saved = backup -> {
            access.done(backup.hash(), world.now());
            if (!world.isCorrupted()) workload.hashes().add(SAVED, backup.hash());
            records.completed(ClientKind.UPKEEP);
            hash(anybody(), backup.revision());
        };
        Backup.save(world, host, link(host), saved, this::next);
    }
}
