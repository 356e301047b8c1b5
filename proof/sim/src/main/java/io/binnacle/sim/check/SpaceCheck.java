package io.binnacle.sim.check;

import io.binnacle.api.etcdserverpb.CompactionRequest;
import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.sim.client.Operation;
import io.binnacle.sim.client.SpaceLog;
import io.binnacle.sim.world.Violation;
import java.util.List;

/** Checks that a full database rejects puts and nothing else. */
public final class SpaceCheck {

    private static final String NAME = "quota";

    private SpaceCheck() {}

    /** Checks all operations. */
    public static void check(List<Operation> operations, SpaceLog log) {
        for (Operation operation : operations) {
            switch (operation.request()) {
                case RangeRequest _, DeleteRangeRequest _, CompactionRequest _ -> {
                    if (operation.lacksSpace()) {
                        throw new Violation(NAME, "refused though it takes no space: " + operation);
                    }
                }
                case PutRequest _ -> judge(operation, log);
                default -> {} // a transaction may execute its puts or skip them
            }
        }
    }

    private static void judge(Operation put, SpaceLog log) {
        if (put.outcome() != Operation.Outcome.DONE) return;
        for (SpaceLog.Full time : log.times()) {
            if (put.calledNanos() > time.fromNanos() && put.returnedNanos() < time.untilNanos()) {
                throw new Violation(NAME, "accepted by a cluster with an alarm, " + time + ": " + put);
            }
        }
    }
}
