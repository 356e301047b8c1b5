package io.binnacle.member.state.commands;

import io.binnacle.api.etcdserverpb.LeaseCheckpoint;
import io.binnacle.api.etcdserverpb.LeaseCheckpointRequest;
import io.binnacle.backend.Backend;
import io.binnacle.backend.Bucket;
import io.binnacle.base.Bytes;
import io.binnacle.mvcc.LeaseBook;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * All leases, stored in the bucket {@code lease}.
 *
 * <p>The apply agent grants, revokes and expires leases and attaches keys; any thread may look up and renew them. The
 * set of leases and their attached keys are replicated state. Expiry depends only on the leader's clock, so the time is
 * always passed as an argument. Iteration order never affects replicated state.
 */
public final class Leases implements LeaseBook {

    /** The longest time to live, in seconds. */
    public static final long TTL_SECONDS_MAX = 9_000_000_000L;

    /** The maximum number of expiries a new leader schedules per second: three quarters of the revoker's throughput. */
    private static final int EXPIRIES_PER_SECOND_AFTER_PROMOTION = 750;
    /**
     * The latest expiry: two centuries from the clock's origin, with headroom for the second over which expiries are
     * spread.
     */
    private static final long LAST_NANOS = Lease.NEVER - TimeUnit.DAYS.toNanos(1);

    private static final int LARGE_KEYS = 4096;

    /** The heap of a lease on a leader, which any member may become. {@code FullMemoryIT} measures it. */
    private static final int LEASE_BYTES = 156;
    /** That of a skip list without its keys, which the index counts. */
    private static final int SKIP_LIST_BYTES = 136;

    /** A lease of up to this many seconds is brief. Each Kubernetes API server announces itself on one of 15. */
    public static final long BRIEF_SECONDS = 30;

    private final Backend backend;
    private final MemberCounts counts;
    private final long ttlSecondsMin;
    private final ConcurrentHashMap<Long, Lease> byId = new ConcurrentHashMap<>();
    private final Set<Lease> large = ConcurrentHashMap.newKeySet();
    /**
     * On the leader, every lease in the order of its next expiry check, which renewals do not move. Apply agent only.
     */
    private final TreeSet<Lease> due =
            new TreeSet<>(Comparator.comparingLong(Lease::dueNanos).thenComparingLong(Lease::id));

    private final AtomicLong heapBytes = new AtomicLong();
    private final AtomicLong briefBytes = new AtomicLong();

    /** The sum of the leases' terms in the {@link RecordsHash}. Apply agent only. */
    private long hash;

    private volatile boolean primary;
    /** The term in which this member has begun a hand-over by itself; 0 for none. Core thread only. */
    private long handOverTerm;

    private @Nullable Handover handover;

    /**
     * What was left of the leases when this member stopped leading.
     *
     * @param index the last entry that it had applied
     * @param times pairs of an id and its remaining nanoseconds
     */
    public record Handover(long term, long index, Bytes times) {
        /** The length of one pair. */
        public static final int PAIR_BYTES = 2 * Long.BYTES;
    }

    private Leases(Backend backend, long ttlSecondsMin, MemberCounts counts) {
        this.backend = backend;
        this.counts = counts;
        this.ttlSecondsMin = ttlSecondsMin;
    }

    /**
     * Loads the leases from the backend. Keys are attached later through {@link #attach}.
     *
     * @param ttlSecondsMin the minimum TTL, to which shorter ones are raised: 1.5 election timeouts, rounded up
     * @param counts the metrics for grants, renewals and revocations
     */
    public static Leases restore(Backend backend, long ttlSecondsMin, MemberCounts counts) {
        Leases leases = new Leases(backend, ttlSecondsMin, counts);
        Records.each(backend, Bucket.LEASE, (key, value) -> {
            io.binnacle.api.leasepb.Lease stored =
                    Records.parse("lease", key, value, io.binnacle.api.leasepb.Lease.parser());
            long ttl = Math.max(stored.getTTL(), ttlSecondsMin);
            leases.add(new Lease(stored.getID(), ttl, stored.getRemainingTTL(), backend.appliedIndex()));
        });
        return leases;
    }

    /** The result of a grant. */
    sealed interface Grant {
        /** Granted with this effective time to live. */
        record Granted(long ttlSeconds) implements Grant {}

        /** Rejected; nothing changed. */
        record Denied(Refusal why) implements Grant {}
    }

    Grant grant(long id, long ttlSeconds, long nowNanos) {
        // as in etcd; our clients' requests are assigned an id earlier
        if (id == 0) return new Grant.Denied(Refusal.LEASE_NOT_FOUND);
        if (ttlSeconds > TTL_SECONDS_MAX) return new Grant.Denied(Refusal.LEASE_TTL_TOO_LARGE);
        if (byId.containsKey(id)) return new Grant.Denied(Refusal.LEASE_EXISTS);
        Lease lease = new Lease(id, Math.max(ttlSeconds, ttlSecondsMin), 0, backend.appliedIndex() + 1);
        // before other threads can renew it
        if (primary) schedule(lease, after(nowNanos, TimeUnit.SECONDS.toNanos(lease.ttlSeconds())));
        add(lease);
        store(lease, 0);
        counts.leasesGranted.increment();
        counts.leaseTtls.observe((double) lease.ttlSeconds());
        return new Grant.Granted(lease.ttlSeconds());
    }

    private void add(Lease lease) {
        byId.put(lease.id(), lease);
        count(lease, LEASE_BYTES);
        hash += RecordsHash.of(lease);
    }

    long hash() {
        return hash;
    }

    private void count(Lease lease, long bytes) {
        heapBytes.addAndGet(bytes);
        if (lease.ttlSeconds() <= BRIEF_SECONDS) briefBytes.addAndGet(bytes);
    }

    /** Ends a lease. The caller must delete its keys first, in the same entry. */
    void end(Lease lease) {
        hash -= RecordsHash.of(lease);
        count(lease, -LEASE_BYTES - (lease.hasSkipList() ? SKIP_LIST_BYTES : 0));
        large.remove(lease);
        byId.remove(lease.id());
        due.remove(lease);
        counts.leasesRevoked.increment();
        backend.delete(Bucket.LEASE, keyOf(lease.id()));
        lease.end();
    }

    /** Records a lease's remaining TTL, and stores it only if {@code persist} is set. Unknown ids are ignored. */
    void checkpoint(long id, long remainingSeconds, boolean persist) {
        Lease lease = byId.get(id);
        if (lease == null) return;
        lease.checkpointedSeconds(remainingSeconds);
        if (persist) store(lease, remainingSeconds);
    }

    /** The lease with the given id, or null. */
    public @Nullable Lease find(long id) {
        return byId.get(id);
    }

    /** All leases, in no particular order. */
    public Collection<Lease> all() {
        return byId.values();
    }

    /** The leases that have thousands of keys. */
    public Collection<Lease> large() {
        return large;
    }

    /** The heap that all leases take, without their keys. */
    public long heapBytes() {
        return heapBytes.get();
    }

    /** The part of it that {@linkplain #BRIEF_SECONDS brief} leases take. */
    public long briefBytes() {
        return briefBytes.get();
    }

    /** Whether this member is responsible for expiring and renewing leases. */
    public boolean primary() {
        return primary;
    }

    /**
     * Starts lease expiry when this member becomes leader. Each lease gets its last checkpointed remaining TTL, or else
     * its full TTL, plus {@code extendNanos} because clients could not renew in the meantime. Clustered expiries are
     * spread out.
     */
    public void promote(long extendNanos, long nowNanos) {
        due.clear();
        List<Lease> all = new ArrayList<>(byId.values());
        all.sort(Comparator.comparingLong(Leases::fullNanos).thenComparingLong(Lease::id));
        long windowStart = Long.MIN_VALUE;
        int inWindow = 0;
        for (Lease lease : all) {
            long expiry = after(nowNanos + extendNanos, fullNanos(lease));
            if (expiry >= windowStart + TimeUnit.SECONDS.toNanos(1)) {
                windowStart = expiry;
                inWindow = 0;
            } else if (inWindow >= EXPIRIES_PER_SECOND_AFTER_PROMOTION) {
                windowStart += TimeUnit.SECONDS.toNanos(1);
                inWindow = 0;
            }
            inWindow++;
            schedule(lease, Math.max(expiry, windowStart));
        }
        primary = true; // last, or the times above would overwrite a renewal
    }

    /** Stops lease expiry when this member loses leadership. */
    public void demote() {
        stop((lease, expiryNanos) -> {});
    }

    /** Like {@link #demote()}, but keeps the remaining times if the member has ended this term by itself. */
    public void demote(long term, long nowNanos) {
        if (term != handOverTerm) {
            demote();
            return;
        }
        ByteBuffer times = ByteBuffer.allocate(byId.size() * Handover.PAIR_BYTES);
        stop((lease, expiryNanos) -> times.putLong(lease.id()).putLong(expiryNanos - nowNanos));
        handover = new Handover(term, backend.appliedIndex(), Bytes.of(times.array()));
    }

    private void stop(ObjLongConsumer<Lease> expiries) {
        primary = false;
        due.clear();
        for (Lease lease : byId.values()) {
            expiries.accept(lease, lease.suspend());
            lease.release();
        }
    }

    /** Records that the member is ending this term by itself, where etcd would go on leading. Core thread only. */
    public void expectHandover(long term) {
        handOverTerm = term;
    }

    /** The times that wait to be passed on, once; otherwise null. Core thread only. */
    public @Nullable Handover takeHandover() {
        Handover taken = handover;
        handover = null;
        return taken;
    }

    /**
     * Lets the leases go on where the previous leader has left them, but none for longer than {@link #promote} allows.
     * Apply agent only.
     *
     * @param fromNanos when the remaining times begin to count
     */
    public void resume(Handover previous, long fromNanos) {
        ByteBuffer times = previous.times().asByteBuffer();
        while (primary && times.remaining() >= Handover.PAIR_BYTES) {
            Lease lease = byId.get(times.getLong());
            long expiryNanos = after(fromNanos, Math.max(0, times.getLong()));
            if (lease == null || !lease.shorten(expiryNanos, previous.index())) continue;
            due.remove(lease);
            enqueue(lease, expiryNanos);
        }
    }

    /** The result of a renewal. */
    public sealed interface Renewal {
        /** Renewed for this many seconds. */
        record Renewed(long ttlSeconds) implements Renewal {}

        /** There is no such lease. */
        record Unknown() implements Renewal {}

        /**
         * Renewed locally, but the next leader would resume from a checkpointed TTL, so {@link Leases#wholeAgain} must
         * be in the log first.
         */
        record Checkpointed() implements Renewal {}

        /** The lease has expired and is about to be revoked; it can no longer be renewed. */
        record Expired(Lease lease) implements Renewal {}

        /** This member is not the leader. */
        record NotPrimary() implements Renewal {}
    }

    /** Builds the request that clears a lease's checkpointed TTL on all members. */
    public static Bytes wholeAgain(long id) {
        return Bytes.of(LeaseCheckpointRequest.newBuilder()
                .addCheckpoints(LeaseCheckpoint.newBuilder().setID(id))
                .build()
                .toByteArray());
    }

    /** Resets a lease to its full TTL, starting at the given time. Thread-safe. */
    public Renewal renew(long id, long nowNanos) {
        if (!primary) return new Renewal.NotPrimary();
        Lease lease = byId.get(id);
        if (lease == null) return new Renewal.Unknown();
        long untilNanos = after(nowNanos, TimeUnit.SECONDS.toNanos(lease.ttlSeconds()));
        if (!lease.renew(nowNanos, untilNanos)) {
            return lease.expiryNanos() == Lease.NEVER ? new Renewal.NotPrimary() : new Renewal.Expired(lease);
        }
        if (lease.checkpointedSeconds() > 0) return new Renewal.Checkpointed();
        counts.leasesRenewed.increment();
        return new Renewal.Renewed(lease.ttlSeconds());
    }

    /**
     * Returns up to {@code most} expired leases, which this leader will not renew any more. A lease that still exists
     * at a later time is returned again, after those that have waited longer.
     */
    public List<Long> takeExpired(int most, long nowNanos) {
        List<Long> expired = new ArrayList<>();
        while (expired.size() < most && !due.isEmpty() && due.first().dueNanos() <= nowNanos) {
            Lease lease = due.removeFirst();
            if (!lease.expire(nowNanos)) { // renewed meanwhile
                enqueue(lease, lease.expiryNanos());
                continue;
            }
            enqueue(lease, nowNanos + 1);
            expired.add(lease.id());
        }
        return expired;
    }

    /** The number of queued expiry checks. */
    int scheduled() {
        return due.size();
    }

    @Override
    public boolean exists(long id) {
        return byId.containsKey(id);
    }

    @Override
    public void attach(long id, Bytes key) {
        Lease lease = byId.get(id);
        if (lease == null) return;
        boolean hadSkipList = lease.hasSkipList();
        lease.attach(key);
        if (lease.keys().size() == LARGE_KEYS) large.add(lease);
        if (lease.hasSkipList() != hadSkipList) count(lease, SKIP_LIST_BYTES);
    }

    @Override
    public void detach(long id, Bytes key) {
        Lease lease = byId.get(id);
        if (lease == null) return;
        lease.detach(key);
        if (lease.keys().size() == LARGE_KEYS - 1) large.remove(lease);
    }

    /** Adds a duration to a time, saturating on overflow, which the longest TTLs can cause. */
    private static long after(long nowNanos, long nanos) {
        long then = nowNanos + nanos;
        return then < nowNanos ? LAST_NANOS : then;
    }

    private static long fullNanos(Lease lease) {
        long left = lease.checkpointedSeconds();
        return TimeUnit.SECONDS.toNanos(left > 0 ? left : lease.ttlSeconds());
    }

    private void schedule(Lease lease, long expiryNanos) {
        lease.start(expiryNanos);
        enqueue(lease, expiryNanos);
    }

    private void enqueue(Lease lease, long dueNanos) {
        lease.dueAt(dueNanos);
        due.add(lease);
    }

    private void store(Lease lease, long remainingSeconds) {
        io.binnacle.api.leasepb.Lease record = io.binnacle.api.leasepb.Lease.newBuilder()
                .setID(lease.id())
                .setTTL(lease.ttlSeconds())
                .setRemainingTTL(remainingSeconds)
                .build();
        backend.put(Bucket.LEASE, keyOf(lease.id()), Bytes.of(record.toByteArray()));
    }

    private static Bytes keyOf(long id) {
        return Bytes.of(ByteBuffer.allocate(8).putLong(id).array());
    }
}
