package io.binnacle.sim.client;

import io.binnacle.api.etcdserverpb.LeaseTimeToLiveResponse;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** The records of all clients. */
public final class Records {

    /** The id of no lease and no member. */
    static final long NOBODYS_ID = 7;

    /** Operations on keys, in the order in which they were sent. */
    public final List<Operation> operations = new ArrayList<>();

    /** The responses that watchers received. */
    public final List<WatchLog> watches = new ArrayList<>();

    /** The observations of leases, in the order they were made. */
    public final List<LeaseFact> leases =
            new ArrayList<>(List.of(new LeaseFact.Gone(NOBODYS_ID, 0, "nobody grants it")));

    /** Member responses that list the keys of leases. */
    public final List<LeaseTimeToLiveResponse> leaseKeys = new ArrayList<>();

    /** The lock holders and election leaders. */
    public final List<Claim> claims = new ArrayList<>();

    /** The calls of guests, and all calls of the Auth service. */
    public final List<Access> accesses = new ArrayList<>();

    /** The periods in which the database was full. */
    public final SpaceLog spaces = new SpaceLog();

    /** The ids of all leases that were granted, and first one that never is. */
    final List<Long> granted = new ArrayList<>(List.of(NOBODYS_ID));

    final List<Long> liveLeases = new ArrayList<>();
    private long seenRevision = 1;
    private final Map<ClientKind, Integer> completed = new EnumMap<>(ClientKind.class);
    private boolean calm;
    private boolean stopping;

    /** The number of operations of any kind that got a response. */
    public int completedCount() {
        return completed.values().stream().reduce(0, Integer::sum);
    }

    /** The number of operations by one kind of client that got a response. */
    public int completedCount(ClientKind kind) {
        return completed.getOrDefault(kind, 0);
    }

    /** Whether the fault-free phase has begun. */
    boolean calm() {
        return calm;
    }

    /** Marks the start of the fault-free phase. */
    public void calmDown() {
        calm = true;
    }

    /** Whether clients should stop. */
    public boolean stopping() {
        return stopping;
    }

    /** Stops clients from starting new operations. */
    public void stop() {
        stopping = true;
    }

    void completed(ClientKind kind) {
        completed.merge(kind, 1, Integer::sum);
    }

    void completed(Operation operation) {
        completed(ClientKind.KEYS);
        seenRevision = Math.max(seenRevision, operation.revision());
    }

    /** The newest revision in any response about keys. */
    public long seenRevision() {
        return seenRevision;
    }

    /** Whether any lease may still exist. */
    public boolean leasesLive() {
        return !liveLeases.isEmpty();
    }

    /** Mostly a lease that may still exist, or 0. Otherwise any other. */
    long someLease(SplittableRandom random) {
        if (random.nextInt(6) == 0) return Requests.pick(granted, random);
        return liveLeases.isEmpty() ? 0 : Requests.pick(liveLeases, random);
    }
}
