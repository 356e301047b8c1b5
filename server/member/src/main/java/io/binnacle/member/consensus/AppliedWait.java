package io.binnacle.member.consensus;

import io.binnacle.member.apply.Refusal;
import java.util.function.Consumer;

/**
 * A caller that waits until an entry is applied and can be read. One of the two is called, once, by the apply agent.
 *
 * @param index the entry's
 * @param deadlineNanos when to stop waiting, on the monotonic clock
 * @param then goes on
 * @param refused hears why not: it took too long, or the member stops
 */
record AppliedWait(long index, long deadlineNanos, Runnable then, Consumer<Refusal> refused) {}
