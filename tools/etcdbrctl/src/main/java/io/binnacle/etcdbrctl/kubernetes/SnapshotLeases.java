package io.binnacle.etcdbrctl.kubernetes;

import io.binnacle.base.json.JsonObject;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;
import io.binnacle.command.Invocation;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;

/** The two Leases that tell how far the backups reach. Thread-safe. */
public record SnapshotLeases(KubernetesLease full, KubernetesLease delta) {
    private static final String ENABLED = "enable-snapshot-lease-renewal";
    private static final String FULL = "full-snapshot-lease-name";
    private static final String DELTA = "delta-snapshot-lease-name";

    public static Flag[] flags() {
        return new Flag[] {
            Flag.bool(ENABLED, "record the revisions of snapshots in Kubernetes Leases"),
            Flag.of(FlagType.STRING, FULL, "full-snapshot-revisions", "the Lease for full snapshots"),
            Flag.of(FlagType.STRING, DELTA, "delta-snapshot-revisions", "the Lease for deltas")
        };
    }

    /** The Leases, if their renewal is enabled. Makes no request. */
    public static Optional<SnapshotLeases> open(Invocation call) throws CommandFailure {
        if (!call.flags().bool(ENABLED)) return Optional.empty();
        return Optional.of(new SnapshotLeases(
                new KubernetesLease(call.console(), call.flags().string(FULL)),
                new KubernetesLease(call.console(), call.flags().string(DELTA))));
    }

    /** Records a full snapshot, unless a later one is recorded: the sidecar and {@code compact} both write here. */
    public void renewFull(long revision, Instant takenAt) throws IOException, InterruptedException {
        full.advance(Long.toString(revision), takenAt);
    }

    /** Records that all changes up to a revision were in the store at the given time. */
    public void renewDelta(long revision, Instant at) throws IOException, InterruptedException {
        delta.renew(Long.toString(revision), at, new JsonObject());
    }
}
