package io.binnacle.sim.check;

import io.binnacle.api.mvccpb.Event;
import io.binnacle.sim.client.LeaseLog;
import io.binnacle.sim.client.Records;
import io.binnacle.sim.client.WatchLog;
import io.binnacle.sim.world.Violation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Runs all checks on the clients' records at the end of a simulation. */
public final class FinalChecks {

    private FinalChecks() {}

    /**
     * Runs all checks.
     *
     * @param auditor the watcher of the full history, against which the other records are compared
     * @param steadyNanos the start of the final period with no faults and the same leader; early enough for everyone to
     *     have caught up
     * @param electionNanos the members' election timeout
     * @throws Violation if a check fails
     */
    public static KvHistory check(
            Records records, WatchLog auditor, double driftMax, long steadyNanos, long electionNanos) {
        KvHistory history = historyOf(auditor);
        long[] watched = watchedNanos(records, history);
        for (WatchLog log : records.watches()) WatchCheck.check(history, log);
        KvCheck.Findings findings = KvCheck.check(history, records.operations(), watched);
        LeaseLog leases = allOfLeases(records, findings, watched);
        LeaseCheck.check(leases, driftMax);
        LeaseCheck.checkEnds(leases, driftMax, steadyNanos, electionNanos);
        LeaseKeys.check(history, records.operations(), findings, leases, true);
        LeaseKeys.checkTold(history, records.leaseKeys());
        RightsCheck.check(history, records.operations(), records.rights());
        SpaceCheck.check(records.operations(), records.spaces());
        ClaimCheck.check(history, records.claims(), leases, driftMax);
        return history;
    }

    /** Groups the auditor's events by revision. */
    public static KvHistory historyOf(WatchLog auditor) {
        KvHistory history = new KvHistory();
        List<Event> gathered = new ArrayList<>();
        long at = 0;
        for (WatchLog.Heard heard : auditor.heard()) {
            if (heard instanceof WatchLog.Compacted compacted) {
                throw new Violation("history", "revisions were compacted before the auditor saw them: " + compacted);
            }
            if (!(heard instanceof WatchLog.Events events)) continue;
            for (Event event : events.events()) {
                long revision = event.getKv().getModRevision();
                if (revision != at && !gathered.isEmpty()) {
                    history.append(at, gathered);
                    gathered.clear();
                }
                at = revision;
                gathered.add(event);
            }
        }
        if (!gathered.isEmpty()) history.append(at, gathered);
        return history;
    }

    private static long[] watchedNanos(Records records, KvHistory history) {
        long[] watched = new long[(int) history.revision() + 1];
        Arrays.fill(watched, Long.MAX_VALUE);
        for (WatchLog log : records.watches()) {
            for (WatchLog.Heard heard : log.heard()) {
                if (!(heard instanceof WatchLog.Events events)) continue;
                int revision = (int) events.events().getLast().getKv().getModRevision();
                if (revision < watched.length) watched[revision] = Math.min(watched[revision], events.nanos());
            }
        }
        return watched;
    }

    /**
     * Combines the lease log with the key deletions that reveal a lease's end early, and with the evidence from
     * rejections.
     */
    private static LeaseLog allOfLeases(Records records, KvCheck.Findings findings, long[] watched) {
        LeaseLog all = new LeaseLog();
        records.leases().facts().forEach(all::add);
        findings.refused().forEach(all::add);
        for (KvCheck.LeaseEnd end : findings.leaseEnds()) {
            long nanos = watched[(int) end.revision()];
            if (nanos == Long.MAX_VALUE) continue;
            all.add(new LeaseLog.Gone(end.lease(), nanos, "its keys were deleted at revision " + end.revision()));
        }
        return all;
    }
}
