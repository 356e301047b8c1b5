package io.binnacle.member.serving.admission;

import io.binnacle.api.kv.Op;
import io.binnacle.api.kv.Put;
import io.binnacle.api.kv.Txn;
import io.binnacle.base.HeapShares;
import io.binnacle.member.replication.consensus.LocalMember;
import io.binnacle.member.safety.autopilot.space.SpaceGuard;
import io.binnacle.member.state.actions.Action;
import io.binnacle.member.state.commands.Refusal;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Where ordinary writes wait, in order, before they are proposed: for room in the {@link WriteWindow}, or for the
 * {@link SpaceGuard}. Writes to vital keys pass them. The window applies only while the store has leases that a flood
 * could starve. Owned by one event loop.
 */
final class WriteLane {

    private static final int VITAL_BYTES_MAX = 16 << 10;
    /** What a waiting call holds beside its message. */
    private static final int CALL_BYTES = 512;

    private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    private record Write(HeldCall call, Op op, long costBytes, Runnable propose) {
        int bytes() {
            return call.requestMessage().length();
        }
    }

    private final LocalMember member;
    private final SpaceGuard space;
    private final ArrayDeque<Write> waiting = new ArrayDeque<>();
    /** Shared by all lanes, so that one connection can use all the room for proposals. */
    private final AtomicLong waitingBytes;

    private WriteWindow window;
    /** The term in which the window was opened. */
    private long term;

    private boolean crowded;
    private boolean paces;
    private long nextLookNanos;
    private boolean advancing;
    private boolean retryScheduled;

    WriteLane(LocalMember member, SpaceGuard space, AtomicLong waitingBytes, long nowNanos) {
        this.waitingBytes = waitingBytes;
        this.member = member;
        this.space = space;
        this.window = new WriteWindow(nowNanos);
        this.nextLookNanos = nowNanos;
    }

    /** Runs {@code propose} when it is the write's turn, usually at once, or else ends the call. */
    void enter(HeldCall call, Op op, long costBytes, Runnable propose) {
        if (call.beganNanos() - nextLookNanos >= 0) look(call.beganNanos());
        boolean free = !paces && waiting.isEmpty() && !space.holds(op, costBytes);
        if (free || (call.requestMessage().length() <= VITAL_BYTES_MAX && isVital(op))) {
            propose.run();
            return;
        }
        Write write = new Write(call, op, costBytes, propose);
        if (waiting.isEmpty() && mayBegin(write)) {
            begin(write);
            return;
        }
        long room = HeapShares.PROCESS.proposalBytes() - member.proposals().pendingBytes();
        if (!waiting.isEmpty() && waitingBytes.get() + write.bytes() > room) {
            call.finish(RefusalStatus.of(Refusal.TOO_MANY_REQUESTS));
            return;
        }
        waiting.add(write);
        waitingBytes.addAndGet(CALL_BYTES + write.bytes());
        member.counts().heldWrites.increment();
    }

    private void look(long nowNanos) {
        nextLookNanos = nowNanos + LOOK_NANOS;
        if (crowded) member.autopilot().take(Action.HOLD_WRITES, "more writes arrive than it commits without delay");
        crowded = false;
        paces = member.autopilot().allows(Action.HOLD_WRITES)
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

    /** Whether the write may be proposed now. If not, a timer or the end of another write will advance the lane. */
    private boolean mayBegin(Write write) {
        if ((!paces || hasRoom(write)) && !space.holds(write.op(), write.costBytes())) return true;
        if (!retryScheduled) {
            retryScheduled = true;
            write.call().loop().schedule(this::retry, RETRY_NANOS);
        }
        return false;
    }

    /** Each term has its own window. Writes that were forwarded to a dead leader only end when they time out. */
    private boolean hasRoom(Write write) {
        long current = member.raft().leadership().term();
        if (current != term) {
            term = current;
            window = new WriteWindow(write.call().loop().nanoTime());
        }
        crowded |= !window.hasRoom();
        return window.hasRoom();
    }

    private void retry() {
        retryScheduled = false;
        advance();
    }

    private void begin(Write write) {
        int bytes = write.bytes();
        long began = write.call().loop().nanoTime();
        WriteWindow entered = window;
        entered.began(bytes);
        write.call().onEnd(succeeded -> {
            if (succeeded) {
                long now = write.call().loop().nanoTime();
                entered.ended(bytes, now - began, !waiting.isEmpty(), now);
            } else {
                entered.dropped(bytes);
            }
            advance();
        });
        try {
            write.propose().run();
        } catch (RuntimeException | Error thrown) { // fails this call, and not the one whose end let it begin
            write.call().loop().execute(() -> {
                throw thrown;
            });
            write.call().tellEnd(false);
        }
    }

    private void advance() {
        if (advancing) return; // a write that is refused ends within this loop
        advancing = true;
        try {
            for (Write next = waiting.peek(); next != null; next = waiting.peek()) {
                HeldCall call = next.call();
                long waitedNanos = call.loop().nanoTime() - call.beganNanos();
                boolean over =
                        call.ended() || waitedNanos >= member.setup().timing().requestTimeoutNanos();
                if (!over && !mayBegin(next)) return;
                waiting.remove();
                waitingBytes.addAndGet(-CALL_BYTES - next.bytes());
                if (!over) {
                    begin(next);
                } else if (!call.ended()) {
                    call.finish(RefusalStatus.of(Refusal.TIMEOUT));
                }
            }
        } finally {
            advancing = false;
        }
    }
}
