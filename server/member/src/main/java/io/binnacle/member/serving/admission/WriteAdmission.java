package io.binnacle.member.serving.admission;

import io.binnacle.api.kv.Op;
import io.binnacle.api.kv.Put;
import io.binnacle.api.kv.Txn;
import io.binnacle.base.HeapShares;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.safety.autopilot.space.SpaceGuard;
import io.binnacle.member.state.actions.Action;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.member.state.config.MemberSetup;
import io.binnacle.rpc.flow.Budget;
import io.binnacle.rpc.flow.Buffers;
import java.util.concurrent.TimeUnit;

/**
 * Decides when a whole write may be proposed. It keeps the log short: a write that is not small needs a permit of a
 * {@link Budget} until it is applied, so that no other waits behind more than that. If the autopilot holds writes,
 * small ones need a permit too, except those to vital keys. Runs on the call's event loop.
 */
public final class WriteAdmission {

    /** The budget has room for this many writes that the autopilot holds, however small they are. */
    private static final int HELD_WRITES_MAX = 192;

    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    private final LocalMember member;
    private final SpaceGuard space;
    private final long backlogBytesMax = HeapShares.PROCESS.backlogBytes();

    // Guarded by this.
    private Budget backlog = new Budget(backlogBytesMax);
    private long term;

    public WriteAdmission(LocalMember member, SpaceGuard space) {
        this.member = member;
        this.space = space;
    }

    /** Runs {@code propose} when it is the write's turn, usually at once, or else ends the call. */
    public void admit(HeldCall call, Op write, long costBytes, Runnable propose) {
        int bytes = call.requestMessage().length();
        boolean held = couldStarveLeases() || space.holds(write, costBytes);
        if (bytes < Buffers.SMALL_BYTES && (!held || isVital(write))) {
            propose.run();
            return;
        }
        Budget.Permit permit = backlog().permit(call.remoteAddress());
        call.onEnd(permit::close);
        Runnable enter = () -> enter(call, write, costBytes, propose);
        long weight = Math.max(bytes, held ? backlogBytesMax / HELD_WRITES_MAX : 0);
        if (permit.acquire(weight, () -> call.loop().execute(enter))) {
            enter.run();
        } else if (held) {
            member.counts().heldWrites.increment();
            member.autopilot().take(Action.HOLD_WRITES, "more writes arrive than it commits without delay");
        }
    }

    private boolean couldStarveLeases() {
        return member.autopilot().allows(Action.HOLD_WRITES)
                && (!member.published().leases().all().isEmpty()
                        || space.keys().hasLeases(member.published().kv().index()));
    }

    /** Kubernetes writes one key in each transaction. */
    private boolean isVital(Op op) {
        Op only = op instanceof Txn txn && txn.success().size() == 1
                ? txn.success().getFirst()
                : op;
        return only instanceof Put put && space.keys().isVital(put.key());
    }

    /** Each term has a budget of its own, since writes that went to a dead leader end only when they time out. */
    private synchronized Budget backlog() {
        long current = member.raft().leadership().term();
        if (current != term) backlog = new Budget(backlogBytesMax);
        term = current;
        return backlog;
    }

    /**
     * Proposes a write that has its permit, once the {@link SpaceGuard} has judged the store. One that has used up its
     * time on that, or behind others that found no leader, would keep the next ones waiting as long again.
     */
    private void enter(HeldCall call, Op write, long costBytes, Runnable propose) {
        if (call.ended()) return;
        boolean unjudged = space.holds(write, costBytes);
        MemberSetup.Timing timing = member.setup().timing();
        if ((unjudged || member.raft().missesLeader())
                && call.loop().nanoTime() - call.beganNanos() > timing.requestTimeoutNanos() - timing.electionNanos()) {
            call.finish(RefusalStatus.of(Refusal.TIMEOUT));
        } else if (unjudged) {
            call.loop().schedule(() -> enter(call, write, costBytes, propose), RETRY_NANOS);
        } else {
            propose.run();
        }
    }
}
