package io.binnacle.member.serving.admission;

import io.binnacle.api.kv.Op;
import io.binnacle.base.HeapShares;
import io.binnacle.member.replication.consensus.LocalMember;
import io.binnacle.member.safety.autopilot.space.SpaceGuard;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.member.state.config.MemberSetup;
import io.binnacle.rpc.flow.Budget;
import io.binnacle.rpc.flow.Buffers;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Decides when a whole write may be proposed. It keeps the log short: a write that is not small needs a permit of a
 * {@link Budget} until it is applied, so that no other waits behind more than that. Then each passes the
 * {@link WriteLane} of its event loop, where the autopilot may hold it. Runs on the call's event loop.
 */
public final class WriteAdmission {

    private final LocalMember member;
    private final SpaceGuard space;
    /** By the index of their loops. */
    private final Map<Integer, WriteLane> lanes = new ConcurrentHashMap<>();

    private final AtomicLong waitingBytes = new AtomicLong();

    // Guarded by this.
    private Budget backlog = new Budget(HeapShares.PROCESS.backlogBytes());
    private long term;

    public WriteAdmission(LocalMember member, SpaceGuard space) {
        this.member = member;
        this.space = space;
    }

    /** Runs {@code propose} when it is the write's turn, usually at once, or else ends the call. */
    public void admit(HeldCall call, Op write, long costBytes, Runnable propose) {
        int bytes = call.requestMessage().length();
        if (bytes < Buffers.SMALL_BYTES) {
            lane(call).enter(call, write, costBytes, propose);
            return;
        }
        Runnable enter = () -> {
            if (hasWaitedInVain(call)) call.finish(RefusalStatus.of(Refusal.TIMEOUT));
            if (!call.ended()) lane(call).enter(call, write, costBytes, propose);
        };
        Budget.Permit permit = backlog().permit(call.remoteAddress());
        call.onEnd(succeeded -> permit.close());
        if (permit.acquire(bytes, () -> call.loop().execute(enter))) enter.run();
    }

    /** Each term has a budget of its own, since writes that went to a dead leader end only when they time out. */
    private synchronized Budget backlog() {
        long current = member.raft().leadership().term();
        if (current != term) backlog = new Budget(HeapShares.PROCESS.backlogBytes());
        term = current;
        return backlog;
    }

    private WriteLane lane(HeldCall call) {
        WriteLane lane = lanes.get(call.loop().index());
        if (lane == null) {
            lane = new WriteLane(member, space, waitingBytes, call.beganNanos());
            lanes.put(call.loop().index(), lane);
        }
        return lane;
    }

    /**
     * Whether a write has waited for its turn behind others that have timed out for lack of a leader. With a timeout
     * of its own it would keep the next ones waiting as long again.
     */
    private boolean hasWaitedInVain(HeldCall call) {
        if (!member.raft().missesLeader()) return false;
        MemberSetup.Timing timing = member.setup().timing();
        return call.loop().nanoTime() - call.beganNanos() > timing.requestTimeoutNanos() - timing.electionNanos();
    }
}
