package io.binnacle.sim.check;

import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.base.Code;
import io.binnacle.sim.client.Operation;
import io.binnacle.sim.client.RightsPeriod;
import io.binnacle.sim.world.Violation;
import java.util.List;

/**
 * Checks that a user can do nothing once a permission's revocation is acknowledged, whether through a new request or
 * one in flight, and can do everything once the permission is granted.
 */
public final class RightsCheck {

    private static final String NAME = "rights";

    private RightsCheck() {}

    /** Checks all periods. */
    public static void check(KvHistory history, List<Operation> operations, List<RightsPeriod> periods) {
        for (RightsPeriod period : periods) {
            if (!period.had()) unchanged(history, period);
            for (Operation operation : operations) {
                boolean within =
                        operation.calledNanos() > period.fromNanos() && operation.returnedNanos() < period.untilNanos();
                if (within && needsRight(operation)) judge(operation, period);
            }
        }
    }

    private static void unchanged(KvHistory history, RightsPeriod period) {
        for (long revision = period.afterRevision() + 1; revision <= period.lastRevision(); revision++) {
            for (Event event : history.changes(revision)) {
                if (!event.getKv().getKey().toStringUtf8().startsWith(RightsPeriod.KEYS)) continue;
                throw new Violation(NAME, "revision " + revision + " was written without permission, in " + period);
            }
        }
    }

    private static boolean needsRight(Operation operation) {
        return switch (operation.request()) {
            case PutRequest put -> put.getKey().toStringUtf8().startsWith(RightsPeriod.KEYS);
            case RangeRequest range -> range.getKey().toStringUtf8().startsWith(RightsPeriod.KEYS);
            default -> false;
        };
    }

    private static void judge(Operation operation, RightsPeriod period) {
        boolean denied = operation.status() != null && operation.status().code() == Code.PERMISSION_DENIED;
        if (period.had() ? denied : operation.outcome() == Operation.Outcome.DONE) {
            String what = denied ? "denied despite having permission" : "accepted without permission";
            throw new Violation(NAME, what + " in " + period + ": " + operation);
        }
    }
}
