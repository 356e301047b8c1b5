package io.binnacle.prove.cluster;

import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.history.EventLog;
import io.binnacle.prove.history.Operation;
import io.binnacle.prove.history.RecordingClients;
import io.binnacle.prove.history.Store;
import io.binnacle.prove.history.WatchedHistory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Clients that read and modify a few keys through every member, whatever happens to it, and record the responses. The
 * final history must be linearizable, so a stale response at any time is detected. Started and stopped by one thread.
 */
public final class HistoryClients implements AutoCloseable {
    private static final int CLIENTS_PER_MEMBER = 2;
    private static final Duration PACE = Duration.ofMillis(10);

    private final List<EtcdClient> owned;
    private final EventLog events = new EventLog();
    private final RecordingClients clients;

    /**
     * Starts the clients against members with an empty store. A request that takes longer than {@code tryMax} has an
     * unknown outcome.
     */
    public HistoryClients(List<String> addresses, Duration tryMax) {
        owned = addresses.stream()
                .map(address -> EtcdClient.impatient(address, tryMax))
                .toList();
        clients = RecordingClients.ofCluster(owned, PACE);
        clients.start(CLIENTS_PER_MEMBER * owned.size(), System.nanoTime());
    }

    private HistoryClients(RecordingClients clients) {
        this.owned = List.of();
        this.clients = clients;
    }

    /** Starts one client per member, on the cluster's own connections, pausing for {@code pace} between requests. */
    public static HistoryClients light(Cluster cluster, Duration pace, long seed) {
        List<EtcdClient> members =
                IntStream.range(0, cluster.size()).mapToObj(cluster::client).toList();
        RecordingClients clients = RecordingClients.ofCluster(members, pace);
        clients.start(members.size(), seed);
        return new HistoryClients(clients);
    }

    /** The events that the history is checked against. A proof that compacts must read them first. */
    public EventLog events() {
        return events;
    }

    /** Makes all clients send a request now, concurrently with what the caller does next. */
    public void hurry() {
        clients.hurry();
    }

    /** Opens or closes a period in which requests may be rejected with this message. */
    public void expectRefusal(String message, boolean expected) {
        clients.expectRefusal(message, expected);
    }

    public int recorded() {
        return clients.recorded();
    }

    /** Stops the clients and waits for them. */
    public void stop() {
        clients.stop();
    }

    /**
     * Describes any incorrect response, or returns empty. Call after {@link #stop}, with no other writers and all
     * running members serving.
     */
    public Optional<String> wrong(Cluster cluster) {
        List<Operation> history = new ArrayList<>(clients.stop());
        if (!clients.refusals().isEmpty()) return Optional.of("refused: " + clients.refusals());
        long last = 0;
        for (int member : cluster.running()) {
            cluster.client(member).awaitReads();
            long call = System.nanoTime();
            Store store = RecordingClients.store(cluster.client(member));
            history.addAll(RecordingClients.asReads(store, call, System.nanoTime()));
            last = store.revision();
        }
        events.resume(cluster.client(cluster.running().getFirst()));
        return new WatchedHistory(history).wrong(events::text, last);
    }

    @Override
    public void close() {
        clients.stop();
        owned.forEach(EtcdClient::close);
    }
}
