package io.binnacle.member.serving.admission;

import io.binnacle.member.replication.consensus.LinearizableRead;
import io.binnacle.member.replication.ports.RaftControl;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.rpc.Call;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A call's wait for a read barrier, which takes seconds without a leader. A request's permit ends when its client
 * gives up, so the wait lets go of the request then. Thread-safe.
 */
public final class BarrierWait implements LinearizableRead {

    private final AtomicReference<@Nullable Consumer<@Nullable Refusal>> waiter;

    private BarrierWait(Consumer<@Nullable Refusal> then) {
        this.waiter = new AtomicReference<>(then);
    }

    /** {@code then} gets null or the refusal, on any thread, unless a {@link HeldCall} has ended before. */
    public static void begin(RaftControl raft, Call call, Consumer<@Nullable Refusal> then) {
        BarrierWait wait = new BarrierWait(then);
        raft.readBarrier(wait);
        if (wait.waiter.get() == null || !(call instanceof HeldCall held)) return;
        held.onEnd(() -> {
            if (wait.waiter.getAndSet(null) != null) call.finish(RefusalStatus.CONTEXT_CANCELED);
        });
    }

    @Override
    public void ready() {
        refused(null);
    }

    @Override
    public void refused(@Nullable Refusal why) {
        Consumer<@Nullable Refusal> then = waiter.getAndSet(null);
        if (then != null) then.accept(why);
    }
}
