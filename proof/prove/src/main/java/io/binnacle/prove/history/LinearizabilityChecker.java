package io.binnacle.prove.history;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Searches for a sequential order of a concurrent history that respects real time and explains every response. Uses
 * Wing and Gong's search (JPDC 1993) with Lowe's memoization of refuted states (CCPE 2017). Not thread-safe.
 */
public final class LinearizabilityChecker {
    /** The result of the search. */
    public sealed interface Verdict {}

    /** A valid order exists. */
    public record Linearizable() implements Verdict {}

    /**
     * No valid order exists. {@code stuckAt} is the completed operation that no order got past, and {@code explained}
     * is the length of the longest order.
     */
    public record NotLinearizable(Operation stuckAt, int explained) implements Verdict {}

    /** The search reached its step limit. */
    public record Undecided(long steps) implements Verdict {}

    /**
     * A set of operations and the resulting store state. The first {@code before} operations are implicitly in the set,
     * so long histories need little memory.
     */
    private record Seen(int before, BitSet beyond, Store state) {
        static Seen of(BitSet done, Store state) {
            int before = done.nextClearBit(0);
            return new Seen(before, done.get(before, done.length()), state);
        }
    }

    private record Choice(Event call, Store before) {}

    /** A call or return in the time-ordered event list. A lifted operation is unlinked and may be relinked. */
    private static final class Event {
        final int operation;
        final boolean call;

        @Nullable
        Event match; // for a call, its return

        @Nullable
        Event previous;

        @Nullable
        Event next;

        Event(int operation, boolean call) {
            this.operation = operation;
            this.call = call;
        }
    }

    private final List<Operation> operations;
    private final long stepsMax;
    private final Event head = new Event(-1, false);

    private LinearizabilityChecker(List<Operation> operations, long stepsMax) {
        this.operations = operations;
        this.stepsMax = stepsMax;
    }

    /** Checks a history that starts from the given store state. */
    public static Verdict check(List<Operation> history, Store start, long stepsMax) {
        List<Operation> inTime = history.stream()
                .sorted(Comparator.comparingLong(Operation::callNanos))
                .toList();
        LinearizabilityChecker checker = new LinearizabilityChecker(inTime, stepsMax);
        checker.link();
        return checker.search(start);
    }

    private record Timed(long nanos, int order, Event event) {}

    private void link() {
        List<Timed> times = new ArrayList<>();
        for (int i = 0; i < operations.size(); i++) {
            Operation operation = operations.get(i);
            Event call = new Event(i, true);
            Event end = new Event(i, false);
            call.match = end;
            times.add(new Timed(operation.callNanos(), 0, call));
            times.add(new Timed(operation.output() == null ? Long.MAX_VALUE : operation.returnNanos(), 1, end));
        }
        // calls first, so equal times overlap
        times.sort(Comparator.comparingLong(Timed::nanos).thenComparingInt(Timed::order));
        Event last = head;
        for (Timed timed : times) {
            last.next = timed.event();
            timed.event().previous = last;
            last = timed.event();
        }
    }

    private Verdict search(Store start) {
        Store state = start;
        BitSet done = new BitSet(operations.size());
        Set<Seen> refuted = new HashSet<>();
        Deque<Choice> chosen = new ArrayDeque<>();
        int deepest = -1;
        Operation stuckAt = operations.isEmpty() ? null : operations.getFirst();
        Event at = head.next;
        for (long steps = 0; head.next != null; steps++) {
            if (steps > stepsMax) return new Undecided(steps);
            if (at != null && at.call) {
                Optional<Store> after = step(state, operations.get(at.operation));
                done.set(at.operation);
                if (after.isPresent() && refuted.add(Seen.of(done, after.get()))) {
                    chosen.push(new Choice(at, state));
                    state = after.get();
                    lift(at);
                    at = head.next;
                } else {
                    done.clear(at.operation);
                    at = at.next;
                }
                continue;
            }
            // A return whose call was not chosen: everything that could come before it has been tried.
            if (at == null || operations.get(at.operation).output() == null) {
                return new Linearizable(); // only unknown outcomes are left, and they may never have happened
            }
            if (chosen.size() > deepest) {
                deepest = chosen.size();
                stuckAt = operations.get(at.operation);
            }
            if (chosen.isEmpty()) return new NotLinearizable(Objects.requireNonNull(stuckAt), deepest);
            Choice undone = chosen.pop();
            state = undone.before();
            done.clear(undone.call().operation);
            restore(undone.call());
            at = undone.call().next;
        }
        return new Linearizable();
    }

    /**
     * An unknown outcome fits every state and stays pending for ever, so each would multiply the search. It is taken
     * only where it can help: where it changes the store, and does not pass the revision of a waiting response.
     */
    private Optional<Store> step(Store state, Operation operation) {
        Optional<Store> after = state.step(operation);
        if (operation.output() != null) return after;
        return after.filter(next -> next.revision() > state.revision() && next.revision() <= lowestWaitingRevision());
    }

    /** The lowest revision among the responses of the operations that could be chosen next. */
    private long lowestWaitingRevision() {
        long lowest = Long.MAX_VALUE;
        for (Event event = head.next; event != null && event.call; event = event.next) {
            Operation.Output output = operations.get(event.operation).output();
            if (output != null) lowest = Math.min(lowest, output.revision());
        }
        return lowest;
    }

    private static void lift(Event call) {
        unlink(call);
        if (call.match != null) unlink(call.match);
    }

    private static void unlink(Event event) {
        if (event.previous != null) event.previous.next = event.next;
        if (event.next != null) event.next.previous = event.previous;
    }

    private static void restore(Event call) {
        if (call.match != null) relink(call.match);
        relink(call);
    }

    private static void relink(Event event) {
        if (event.previous != null) event.previous.next = event;
        if (event.next != null) event.next.previous = event;
    }
}
