package io.binnacle.sim.world;

import io.binnacle.member.replication.transport.SnapshotSource;
import io.binnacle.member.replication.transport.http.PeerAnswer;
import io.binnacle.raft.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The ways in which a scripted test can steer a {@link PeerNet}. Seeded simulations leave them at their defaults. */
public final class NetOverrides {

    /** A fixed one-way delay that is added to every Raft message. */
    public long latencyNanos;

    /** Sees every Raft message but a snapshot as it is sent, and returns whether it is lost. */
    public Predicate<Message> drops = _ -> false;

    /** Whether peers show a certificate. */
    public boolean certified = true;

    /** Whether the transports have room for proposals. */
    public boolean takesProposals = true;

    /** Whether a joining member hears only the first peer that it asks, rather than the most up-to-date one. */
    public boolean firstPeerResponds;

    /** Maps a small request's peer URLs and path to a made-up response, or to null if the peer is to respond. */
    public BiFunction<List<String>, String, @Nullable PeerAnswer> response = (_, _) -> null;

    /** Gets each outgoing snapshot, with the task that begins its transfer. */
    public BiConsumer<SnapshotSource, Runnable> beforeSnapshot = (_, transfer) -> transfer.run();

    private final List<Runnable> held = new ArrayList<>();

    NetOverrides() {}

    /** Holds back the snapshots that are sent from now on, and adds their databases to the returned list. */
    public List<SnapshotSource> holdSnapshots() {
        List<SnapshotSource> databases = new ArrayList<>();
        beforeSnapshot = (database, transfer) -> {
            databases.add(database);
            held.add(transfer);
        };
        return databases;
    }

    /** Begins the transfers that were held back, and holds no more. */
    public void releaseSnapshots() {
        beforeSnapshot = (_, transfer) -> transfer.run();
        held.forEach(Runnable::run);
        held.clear();
    }
}
