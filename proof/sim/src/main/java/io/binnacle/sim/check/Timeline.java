package io.binnacle.sim.check;

import io.binnacle.api.etcdserverpb.CompactionRequest;
import io.binnacle.member.replication.cluster.CompactionPolicy;
import io.binnacle.mvcc.EventBatch;
import io.binnacle.sim.client.LeaseFact;
import io.binnacle.sim.client.Operation;
import io.binnacle.sim.client.Records;
import io.binnacle.sim.client.WatchLog;
import io.binnacle.sim.client.Workload;
import io.binnacle.sim.fault.Faults;
import io.binnacle.sim.world.Life;
import io.binnacle.sim.world.World;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * One history of a cluster, with its clients and its checks. A restore, a forced start or a rollback of all disks ends
 * it, and begins another that inherits its older revisions.
 */
public final class Timeline {

    public final Invariants invariants = new Invariants();
    public final StepChecks steps;
    public final FileCheck files = new FileCheck();

    private final World world;
    private final Workload workload;
    private final AutopilotCheck autopilot;
    private final boolean autopilotCompacts;
    private final Lineage lineage;
    private final RetentionCheck retention;
    private final RightsCheck rights = new RightsCheck();
    /** The newest revision that a member has shown. */
    private long revision = 1;

    /** Begins the first timeline. {@code autopilotCompacts} says whether the autopilot may compact at any age. */
    public Timeline(World world, Workload workload, AutopilotCheck autopilot, boolean autopilotCompacts) {
        this(world, workload, autopilot, autopilotCompacts, new Lineage(new KvHistory(), 1, 1));
    }

    private Timeline(World world, Workload workload, AutopilotCheck autopilot, boolean compacts, Lineage lineage) {
        this.world = world;
        this.workload = workload;
        this.autopilot = autopilot;
        this.autopilotCompacts = compacts;
        this.lineage = lineage;
        this.retention = new RetentionCheck(world, workload.records(), compacts, lineage.ceiling());
        this.steps = new StepChecks(autopilot);
    }

    /** The members' auto-compaction. */
    public CompactionPolicy compaction() {
        return retention.policy();
    }

    /** Whether nothing is left for auto-compaction to do on this member. */
    public boolean isCompacted(Life life) {
        return retention.isDone(life);
    }

    /** Sees a member's revisions. */
    public void look(Life life) {
        revision = Math.max(revision, life.member().published().kv().revision());
        retention.look(life);
        rights.look(life, world.now());
    }

    /** Sees the changes that a member has applied. */
    public void changed(List<EventBatch> batches) {
        lineage.applied(batches);
    }

    /**
     * Checks what the clients have seen so far, and returns the timeline that follows. Requests whose outcome is
     * unknown may still take effect there, and so may compactions, since a log that is kept can hold them.
     */
    public Timeline fork(Workload next, long floor, long ceiling) {
        workload.records().stop();
        KvHistory history = check(false, _ -> {});
        for (Operation asked : workload.records().operations) {
            if (asked.outcome() == Operation.Outcome.UNKNOWN || asked.request() instanceof CompactionRequest) {
                next.records().operations.add(new Operation(asked.client(), asked.request(), asked.calledNanos()));
            }
        }
        return new Timeline(world, next, autopilot, autopilotCompacts, new Lineage(history, floor, ceiling));
    }

    /**
     * Checks all that the clients have recorded, once everyone has had time to catch up.
     *
     * @param steadyNanos the start of the final period with no faults and the same leader
     */
    public KvHistory end(long steadyNanos, long electionNanos) {
        return check(true, leases -> LeaseCheck.checkEnds(leases, Faults.DRIFT_MAX, steadyNanos, electionNanos));
    }

    private KvHistory check(boolean whole, Consumer<List<LeaseFact>> moreOfLeases) {
        Records records = workload.records();
        boolean mayMiss = !retention.onlyClientsCompact() || lineage.ceiling() > 1;
        KvHistory history = lineage.history(workload.auditors().getFirst(), mayMiss, whole ? 1 : revision);
        long[] watched = watchedNanos(records, history);
        Set<Long> compactions = new HashSet<>();
        for (Operation each : records.operations) {
            if (each.request() instanceof CompactionRequest request) compactions.add(request.getRevision());
        }
        for (WatchLog log : records.watches) WatchCheck.check(history, compactions, log, whole);
        long inherited = lineage.inherited(history);
        KvCheck.Findings findings = KvCheck.check(history, inherited, records.operations, watched);
        var forbidden = rights.check(history, findings.leaseEnds(), records.accesses);
        List<Operation> possible = new ArrayList<>(records.operations);
        if (possible.removeIf(each -> forbidden.contains(each.request())))
            KvCheck.check(history, inherited, possible, watched);
        List<LeaseFact> leases = allOfLeases(records, findings, watched);
        LeaseCheck.check(leases, Faults.DRIFT_MAX);
        moreOfLeases.accept(leases);
        LeaseKeys.check(history, records.operations, findings, leases, whole);
        LeaseKeys.checkTold(history, records.leaseKeys);

        SpaceCheck.check(records.operations, records.spaces);
        ClaimCheck.check(history, records.claims, leases, Faults.DRIFT_MAX);
        return history;
    }

    private static long[] watchedNanos(Records records, KvHistory history) {
        long[] watched = new long[(int) history.revision() + 1];
        Arrays.fill(watched, Long.MAX_VALUE);
        for (WatchLog log : records.watches) {
            for (WatchLog.Heard heard : log.heard()) {
                if (!(heard instanceof WatchLog.Events events)) continue;
                int revision = (int) events.events().getLast().getKv().getModRevision();
                if (revision < watched.length) watched[revision] = Math.min(watched[revision], events.nanos());
            }
        }
        return watched;
    }

    /** Adds to the lease log the refusals, and the deletions of keys, that reveal a lease's end early. */
    private static List<LeaseFact> allOfLeases(Records records, KvCheck.Findings findings, long[] watched) {
        List<LeaseFact> all = new ArrayList<>(records.leases);
        all.addAll(findings.refused());
        LeaseKeys keys = new LeaseKeys(records.leases);
        for (KvCheck.LeaseEnd end : findings.leaseEnds()) {
            long nanos = watched[(int) end.revision()];
            if (nanos == Long.MAX_VALUE) continue;
            all.add(new LeaseFact.Gone(
                    keys.named(end.lease(), end.revision()),
                    nanos,
                    "its keys were deleted at revision " + end.revision()));
        }
        return all;
    }
}
