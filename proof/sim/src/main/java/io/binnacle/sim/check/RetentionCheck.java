package io.binnacle.sim.check;

import io.binnacle.api.etcdserverpb.CompactionRequest;
import io.binnacle.base.Check;
import io.binnacle.member.replication.cluster.CompactionPolicy;
import io.binnacle.mvcc.MvccView;
import io.binnacle.sim.client.Operation;
import io.binnacle.sim.client.Records;
import io.binnacle.sim.fault.Faults;
import io.binnacle.sim.world.Life;
import io.binnacle.sim.world.Violation;
import io.binnacle.sim.world.World;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** Turns auto-compaction on in one seed of four, and checks that it keeps a whole period of history. */
final class RetentionCheck {

    private static final long SECOND = 1_000_000_000L;

    private final World world;
    private final Records records;
    /** 0 if auto-compaction is off. */
    private final long periodNanos;
    /** Whether the autopilot may compact, at any age. */
    private final boolean autopilotCompacts;
    /** When each revision was first seen on a member. Those in between appeared with the next one. */
    private final TreeMap<Long, Long> firstSeenNanos = new TreeMap<>();

    private long compacted;

    /** The revisions up to {@code inherited} count as old. */
    RetentionCheck(World world, Records records, boolean autopilotCompacts, long inherited) {
        firstSeenNanos.put(inherited, 0L);
        this.autopilotCompacts = autopilotCompacts;
        this.world = world;
        this.records = records;
        SplittableRandom random = world.stream("auto-compaction");
        this.periodNanos = random.nextInt(4) == 0 ? random.nextLong(SECOND, 8 * SECOND) : 0;
    }

    boolean onlyClientsCompact() {
        return periodNanos == 0 && !autopilotCompacts;
    }

    CompactionPolicy policy() {
        return periodNanos == 0 ? new CompactionPolicy.Off() : new CompactionPolicy.Periodic(periodNanos);
    }

    /** Whether nothing is left for auto-compaction to do on this member. */
    boolean isDone(Life life) {
        MvccView now = life.member().published().kv();
        return periodNanos == 0 || now.compactRevision() == now.revision();
    }

    /**
     * Checks the age of a compaction that a member began by itself. It then enters the history as if a client had
     * requested it at the earliest time allowed, so that the other checkers expect its effects.
     */
    void look(Life life) {
        if (onlyClientsCompact()) return;
        MvccView now = life.member().published().kv();
        if (now.revision() > firstSeenNanos.lastKey()) firstSeenNanos.put(now.revision(), world.now());
        if (now.compactRevision() <= compacted) return;
        compacted = now.compactRevision();
        CompactionRequest request =
                CompactionRequest.newBuilder().setRevision(compacted).build();
        long seenNanos = Check.present(firstSeenNanos.ceilingEntry(compacted)).getValue();
        long allowedNanos = seenNanos + (autopilotCompacts ? 0 : (long) (periodNanos / (1 + Faults.DRIFT_MAX)));
        for (Operation operation : records.operations.reversed()) {
            if (!(operation.request() instanceof CompactionRequest asked) || asked.getRevision() != compacted) continue;
            // A member may have chosen the same revision, and then the client is refused.
            if (world.now() >= allowedNanos) records.operations.add(new Operation(0, request, operation.calledNanos()));
            return;
        }
        if (world.now() < allowedNanos) {
            throw new Violation(
                    "compaction",
                    "revision " + compacted + " was compacted at the age of " + (world.now() - seenNanos) + " ns, but "
                            + periodNanos + " ns are to be kept");
        }
        records.operations.add(new Operation(0, request, allowedNanos));
    }
}
