package io.binnacle.prove.cluster;

import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.history.Operation;
import io.binnacle.prove.history.RecordingClients;
import io.binnacle.prove.history.Store;
import io.binnacle.prove.history.WatchFollower;
import io.binnacle.prove.history.WatchedHistory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Clients that read and modify a few keys through every member, whatever happens to it, and record the responses. The
 * final history must be linearizable, so a stale response at any time is detected. Started and stopped by one thread.
 */
final class Witnesses implements AutoCloseable {
    private static final int CLIENTS_PER_MEMBER = 2;
    private static final long FIRST_REVISION = 2; // the first change to an empty store
    private static final Duration PACE = Duration.ofMillis(10);

    private final List<EtcdClient> members;
    private final RecordingClients clients;

    /**
     * Starts the clients against members with an empty store. A request that takes longer than {@code tryMax} has an
     * unknown outcome.
     */
    Witnesses(List<String> addresses, Duration tryMax) {
        members = addresses.stream()
                .map(address -> EtcdClient.impatient(address, tryMax))
                .toList();
        clients = RecordingClients.ofCluster(members, PACE);
        clients.start(CLIENTS_PER_MEMBER * members.size(), System.nanoTime());
    }

    /** How many operations they have recorded. */
    int recorded() {
        return clients.recorded();
    }

    /** Stops the clients and waits for them. */
    void stop() {
        clients.stop();
    }

    /**
     * Describes any incorrect response, or returns empty. Call after {@link #stop}, with no other writers and all
     * members serving.
     */
    Optional<String> wrong(Cluster cluster) {
        List<Operation> history = new ArrayList<>(clients.stop());
        if (!clients.refusals().isEmpty()) return Optional.of("refused: " + clients.refusals());
        long last = 0;
        for (int member = 0; member < cluster.size(); member++) {
            long call = System.nanoTime();
            Store store = RecordingClients.store(cluster.client(member));
            history.addAll(RecordingClients.asReads(store, call, System.nanoTime()));
            last = store.revision();
        }
        WatchFollower watcher = new WatchFollower(FIRST_REVISION);
        watcher.follow(cluster.client(0), last);
        return new WatchedHistory(history).wrong(watcher::event, last);
    }

    @Override
    public void close() {
        clients.stop();
        members.forEach(EtcdClient::close);
    }
}
