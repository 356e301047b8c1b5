package io.binnacle.sim.client;

import io.binnacle.api.etcdserverpb.CompactionResponse;
import io.binnacle.api.etcdserverpb.DeleteRangeResponse;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.binnacle.api.etcdserverpb.PutResponse;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.etcdserverpb.TxnResponse;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** What all clients have written down. */
public final class Records {

    private final List<Operation> operations = new ArrayList<>();
    private final List<WatchLog> watches = new ArrayList<>();
    private final LeaseLog leases = new LeaseLog();
    private final List<LeaseTimeToLiveResponse> leaseKeys = new ArrayList<>();
    private final ClaimLog claims = new ClaimLog();
    private final RightsLog rights = new RightsLog();
    private final SpaceLog spaces = new SpaceLog();
    private final List<Long> liveLeases = new ArrayList<>();
    private long seenRevision = 1;
    private final Map<ClientKind, Integer> completed = new EnumMap<>(ClientKind.class);
    private boolean calm;
    private boolean stopping;

    /** Operations on keys, in the order in which they were sent. */
    public List<Operation> operations() {
        return operations;
    }

    /** What watchers heard. */
    public List<WatchLog> watches() {
        return watches;
    }

    /** What became of leases. */
    public LeaseLog leases() {
        return leases;
    }

    /** What members said of the keys of leases. */
    public List<LeaseTimeToLiveResponse> leaseKeys() {
        return leaseKeys;
    }

    /** Who held locks and led. */
    public ClaimLog claims() {
        return claims;
    }

    /** When a user had the right to write. */
    public RightsLog rights() {
        return rights;
    }

    /** When the database was full. */
    public SpaceLog spaces() {
        return spaces;
    }

    /** Operations of any kind that were answered. */
    public int completedCount() {
        int sum = 0;
        for (int count : completed.values()) sum += count;
        return sum;
    }

    /** Those that clients of one kind got answers to. */
    public int completedCount(ClientKind kind) {
        return completed.getOrDefault(kind, 0);
    }

    /** Whether everything goes well from now on. */
    boolean calm() {
        return calm;
    }

    /** Nothing goes wrong any more. */
    public void calmDown() {
        calm = true;
    }

    /** Whether clients are to end. */
    public boolean stopping() {
        return stopping;
    }

    /** Has clients begin nothing new. */
    public void stop() {
        stopping = true;
    }

    void add(Operation operation) {
        operations.add(operation);
    }

    void completed(ClientKind kind) {
        completed.merge(kind, 1, Integer::sum);
    }

    void completed(Operation operation) {
        completed(ClientKind.KEYS);
        seenRevision = Math.max(seenRevision, revision(operation));
    }

    /** The revision in the header of an answer. */
    public static long revision(Operation operation) {
        return switch (operation.response()) {
            case PutResponse put -> put.getHeader().getRevision();
            case RangeResponse range -> range.getHeader().getRevision();
            case DeleteRangeResponse delete -> delete.getHeader().getRevision();
            case TxnResponse txn -> txn.getHeader().getRevision();
            case CompactionResponse compaction -> compaction.getHeader().getRevision();
            case null, default -> 0;
        };
    }

    long seenRevision() {
        return seenRevision;
    }

    void leaseLives(long id, boolean lives) {
        if (lives) {
            liveLeases.add(id);
        } else {
            liveLeases.remove(Long.valueOf(id));
        }
    }

    /** Whether some lease may still be there. */
    public boolean leasesLive() {
        return !liveLeases.isEmpty();
    }

    /** A lease that may still be there, or 0. */
    long someLease(SplittableRandom random) {
        return liveLeases.isEmpty() ? 0 : liveLeases.get(random.nextInt(liveLeases.size()));
    }
}
