package io.binnacle.member.serving.admission;

import io.binnacle.api.kv.Op;
import io.binnacle.base.HeapShares;
import io.binnacle.member.replication.consensus.LocalMember;
import io.binnacle.member.safety.autopilot.space.SpaceGuard;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.member.state.config.MemberSetup;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.Intake;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Decides when it is a write's turn, which is when it may be proposed. Until then it waits in a {@link WriteLane}, of
 * which each event loop has one. Runs on the call's event loop.
 */
public final class WriteTurns {

    private final LocalMember member;
    private final SpaceGuard space;
    /** By the index of their loops. */
    private final Map<Integer, WriteLane> lanes = new ConcurrentHashMap<>();

    private final Intake intake = new Intake(HeapShares.PROCESS.intakeBytes());
    private final AtomicLong waitingBytes = new AtomicLong();

    public WriteTurns(LocalMember member, SpaceGuard space) {
        this.member = member;
        this.space = space;
    }

    /** What makes large writes wait in their clients while earlier ones fill the room for proposals. */
    public Intake intake() {
        return intake;
    }

    /** Runs {@code propose} when it is the write's turn, usually at once, or else ends the call. */
    public void inTurn(HeldCall call, Op write, long costBytes, Runnable propose) {
        int bytes = call.requestMessage().length();
        if (bytes >= Call.LARGE_BYTES) {
            if (hasWaitedInVain(call)) {
                call.finish(RefusalStatus.of(Refusal.TIMEOUT));
                return;
            }
            intake.hold(bytes);
            call.onEnd(succeeded -> intake.release(bytes));
        }
        WriteLane lane = lanes.get(call.loop().index());
        if (lane == null) {
            lane = new WriteLane(member, space, waitingBytes, call.beganNanos());
            lanes.put(call.loop().index(), lane);
        }
        lane.enter(call, write, costBytes, propose);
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
