package io.binnacle.prove.history;

import io.binnacle.prove.history.Operation.Output;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.LongFunction;

/**
 * A history combined with the events that a watcher saw over the same period. The events resolve every unknown outcome
 * (whether the request took effect, and at which revision), so a history of many minutes is checked as quickly as a
 * short one. Other clients may have written other keys concurrently. Not thread-safe.
 */
public final class WatchedHistory {
    private static final long SEARCH_STEPS_MAX = 20_000_000;

    private final List<Operation> settled = new ArrayList<>();
    private final Map<String, Deque<Operation>> unanswered = new HashMap<>();
    private final Map<Long, Operation> changes = new HashMap<>();
    private final TreeSet<Long> revisions = new TreeSet<>();

    /** Takes the operations of {@link RecordingClients} on an initially empty cluster. */
    public WatchedHistory(List<Operation> history) {
        for (Operation operation : history.stream()
                .sorted(Comparator.comparingLong(Operation::callNanos))
                .toList()) {
            Output output = operation.output();
            if (output == null) {
                unanswered
                        .computeIfAbsent(event(operation.input()), _ -> new ArrayDeque<>())
                        .add(operation);
                continue;
            }
            settled.add(operation);
            if (output.changed()) changes.put(output.revision(), operation);
        }
    }

    /**
     * Describes any violation, or returns empty. {@code events} supplies the event for each revision up to the last, as
     * {@link EventLog#text} does.
     */
    public Optional<String> wrong(LongFunction<String> events, long last) {
        for (long revision = 1; revision <= last; revision++) {
            String event = events.apply(revision);
            Operation change = changes.remove(revision);
            if (change != null && !event(change.input()).equals(event)) {
                return Optional.of(
                        "acknowledged at revision " + revision + ": " + change + ", the watcher saw " + event);
            }
            if (!RecordingClients.isEvent(event)) continue;
            revisions.add(revision);
            if (change == null) {
                Operation late =
                        unanswered.getOrDefault(event, new ArrayDeque<>()).poll();
                if (late == null) {
                    return Optional.of(
                            "no client requested " + event + " at revision " + revision + ", or it was applied twice");
                }
                settled.add(new Operation(
                        late.client(),
                        late.input(),
                        new Output(revision, null, 0, true),
                        late.callNanos(),
                        Long.MAX_VALUE));
            }
        }
        if (!changes.isEmpty()) {
            return Optional.of("acknowledged at a revision after the last, " + last + ": "
                    + changes.values().iterator().next());
        }
        Store start = new Store(
                0,
                Map.of(),
                revision -> Optional.ofNullable(revisions.higher(revision)).orElse(Long.MAX_VALUE));
        return judge(settled, start);
    }

    /** Describes why a history that begins with this store is not shown to be linearizable, or returns empty. */
    public static Optional<String> judge(List<Operation> history, Store start) {
        return switch (LinearizabilityChecker.check(history, start, SEARCH_STEPS_MAX)) {
            case LinearizabilityChecker.Linearizable _ -> Optional.empty();
            case LinearizabilityChecker.NotLinearizable(Operation stuckAt, int explained) ->
                Optional.of("not linearizable: " + explained + " of " + history.size() + " operations explained, then "
                        + stuckAt);
            case LinearizabilityChecker.Undecided(long steps) ->
                Optional.of("no verdict on linearizability after " + steps + " steps");
        };
    }

    /** The event for a change, as formatted by {@link EventLog#text}. */
    public static String event(Operation.Input input) {
        return switch (input) {
            case Operation.Put(String key, String value) -> key + "=" + value;
            case Operation.Swap(String key, long _, String value) -> key + "=" + value;
            case Operation.Delete(String key) -> key + " deleted";
            case Operation.Get _ -> "";
        };
    }
}
