package io.binnacle.sim.client;

import io.binnacle.api.etcdserverpb.CompactionRequest;
import io.binnacle.api.etcdserverpb.CompactionResponse;
import io.binnacle.api.etcdserverpb.DefragmentRequest;
import io.binnacle.api.etcdserverpb.DefragmentResponse;
import io.binnacle.api.etcdserverpb.HashKVRequest;
import io.binnacle.api.etcdserverpb.HashKVResponse;
import io.binnacle.api.etcdserverpb.SnapshotRequest;
import io.binnacle.api.etcdserverpb.SnapshotResponse;
import io.binnacle.base.Bytes;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.Status;
import io.binnacle.sim.world.ClientCall;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Replies;
import java.io.ByteArrayOutputStream;
import java.util.function.LongSupplier;

/** Periodically compacts, defragments, saves snapshots and compares hashes. */
final class AdminClient extends UnaryClient {

    private static final long TIMEOUT_NANOS = 6_000_000_000L;
    private static final long PAUSE_NANOS_MAX = 1_500_000_000L;
    /** Placeholder host number for a hash that did not come from a host. */
    private static final int SAVED = 0;

    /** The revision up to which the history is known, and so may be compacted. */
    private final LongSupplier knownRevision;

    private final HashBook hashes;
    private final boolean lean;

    AdminClient(Workload workload, LongSupplier knownRevision, HashBook hashes, boolean lean) {
        super(workload, "admin-client", TIMEOUT_NANOS);
        this.knownRevision = knownRevision;
        this.hashes = hashes;
        this.lean = lean;
    }

    void next() {
        long pauseNanosMax = lean && !records.calm() ? 3 * PAUSE_NANOS_MAX : PAUSE_NANOS_MAX;
        if (!records.stopping()) world.after(1 + random.nextLong(pauseNanosMax), this::act);
    }

    private void act() {
        if (records.stopping()) return;
        Host host = anybody();
        switch (random.nextInt(8)) {
            case 0, 1, 2 -> compact(host);
            case 3 -> defragment(host);
            case 4 -> snapshot(host);
            default ->
                hash(host, random.nextBoolean() ? 0 : Math.max(1, knownRevision.getAsLong() - random.nextInt(20)));
        }
    }

    private void compact(Host host) {
        long revision = knownRevision.getAsLong() - random.nextInt(30);
        if (revision < 2) {
            next();
            return;
        }
        CompactionRequest request = CompactionRequest.newBuilder()
                .setRevision(revision)
                .setPhysical(random.nextInt(4) == 0)
                .build();
        Operation operation = new Operation(number, request, world.now());
        records.add(operation);
        call(host, "KV/Compact", request, CompactionResponse.parser(), answer -> {
            switch (answer) {
                case Rpc.Answered<CompactionResponse>(var response) -> {
                    operation.done(response, world.now());
                    records.completed(ClientKind.UPKEEP);
                }
                case Rpc.Failed<CompactionResponse>(var status) -> operation.failed(status, world.now());
            }
            next();
        });
    }

    private void defragment(Host host) {
        var request = DefragmentRequest.getDefaultInstance();
        ask(host, "Maintenance/Defragment", request, DefragmentResponse.parser(), done -> {
            if (done != null) records.completed(ClientKind.UPKEEP);
            next();
        });
    }

    private void hash(Host host, long revision) {
        HashKVRequest request = HashKVRequest.newBuilder().setRevision(revision).build();
        Operation operation = new Operation(number, request, world.now());
        call(host, "Maintenance/HashKV", request, HashKVResponse.parser(), answer -> {
            switch (answer) {
                case Rpc.Answered<HashKVResponse>(var response) -> {
                    records.completed(ClientKind.UPKEEP);
                    hashes.add(host.number(), response);
                }
                case Rpc.Failed<HashKVResponse>(var status) -> {
                    operation.failed(status, world.now());
                    if (operation.outcome() == Operation.Outcome.REFUSED) records.add(operation);
                }
            }
            next();
        });
    }

    private void snapshot(Host host) {
        Saving saving = new Saving(host);
        ClientCall call = host.call(
                addresses.link(number, host),
                "/etcdserverpb.Maintenance/Snapshot",
                Metadata.EMPTY,
                TIMEOUT_NANOS,
                saving);
        if (call == null) return; // the receiver is notified of the failure
        call.send(Bytes.of(SnapshotRequest.getDefaultInstance().toByteArray()));
        call.halfClose();
        world.after(TIMEOUT_NANOS, () -> {
            if (saving.over) return;
            call.cancel();
            saving.over = true;
            next();
        });
    }

    /** Downloads and inspects a snapshot, then asks a member for its hash at the same revision. */
    private final class Saving implements Replies {
        private final Host host;
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private boolean over;

        Saving(Host host) {
            this.host = host;
        }

        @Override
        public long message(Bytes message) {
            SnapshotResponse piece = Replies.parse(message, SnapshotResponse.parser());
            bytes.writeBytes(piece.getBlob().toByteArray());
            return random.nextInt(10) == 0 ? random.nextLong(30_000_000L) : 0;
        }

        @Override
        public void ended(Status status) {
            if (over) return;
            over = true;
            Endings.judge(host, "/etcdserverpb.Maintenance/Snapshot", status);
            if (status.ok()) {
                check();
            } else {
                next();
            }
        }

        private void check() {
            HashKVResponse hash = SavedDatabase.hash(bytes.toByteArray());
            hashes.add(SAVED, hash);
            records.completed(ClientKind.UPKEEP);
            AdminClient.this.hash(anybody(), hash.getHashRevision());
        }
    }
}
