package io.binnacle.member.replication.applyloop;

import io.binnacle.member.state.commands.Refusal;
import java.util.function.Consumer;

/**
 * A caller waiting for an entry to be applied and readable. The apply agent invokes exactly one of the two callbacks,
 * once.
 *
 * @param index the entry's index
 * @param deadlineNanos deadline on the monotonic clock
 * @param then called on success
 * @param refused called with the reason on timeout or shutdown
 */
public record AppliedWait(long index, long deadlineNanos, Runnable then, Consumer<Refusal> refused) {}
