package io.binnacle.prove.history;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The sequential model against which histories are checked: keys, and a revision that increases with every change.
 * Immutable.
 *
 * <p>Because every response carries the revision, a completed operation fits in only a few positions, which keeps the
 * search short.
 *
 * @param revision the highest revision reported by a response
 * @param entries the history's keys that currently exist
 * @param nextChange maps a revision to that of the next change to one of the history's keys; revisions in between are
 *     other clients' writes to other keys
 */
public record Store(long revision, Map<String, Entry> entries, LongUnaryOperator nextChange) {
    @SuppressWarnings("UnnecessaryLambda") // a single instance, since stores are compared by component
    private static final LongUnaryOperator EVERY_REVISION = revision -> revision + 1;

    /** A store written only by the history's clients. */
    public Store(long revision, Map<String, Entry> entries) {
        this(revision, entries, EVERY_REVISION);
    }

    public Store {
        entries = Map.copyOf(entries);
    }

    /** A key's value and the revision of its last change. */
    public record Entry(String value, long modRevision) {}

    public static Store empty(long revision) {
        return new Store(revision, Map.of());
    }

    /**
     * The store after an operation, or empty if this state cannot produce the response. An unknown outcome fits any
     * state.
     */
    Optional<Store> step(Operation operation) {
        Operation.Output output = operation.output();
        Entry present = entries.get(operation.input().key());
        return switch (operation.input()) {
            case Operation.Put(String key, String value) -> changed(key, value, output);
            case Operation.Delete(String key) -> changedIf(present != null, key, null, output);
            case Operation.Swap(String key, long expected, String value) ->
                changedIf((present == null ? 0 : present.modRevision()) == expected, key, value, output);
            case Operation.Get _ -> output != null && !reads(present, output) ? Optional.empty() : unchanged(output);
        };
    }

    private Optional<Store> changedIf(
            boolean changes, String key, @Nullable String value, Operation.@Nullable Output output) {
        if (output != null && output.changed() != changes) return Optional.empty();
        return changes ? changed(key, value, output) : unchanged(output);
    }

    /** The response may carry this revision or a later one created by other writers. */
    private Optional<Store> unchanged(Operation.@Nullable Output output) {
        if (output == null || output.revision() == revision) return Optional.of(this);
        boolean fits = output.revision() > revision && output.revision() < nextChange.applyAsLong(revision);
        return fits ? Optional.of(new Store(output.revision(), entries, nextChange)) : Optional.empty();
    }

    private static boolean reads(@Nullable Entry present, Operation.Output output) {
        return present == null
                ? output.value() == null && output.modRevision() == 0
                : present.value().equals(output.value()) && present.modRevision() == output.modRevision();
    }

    /** The response must carry the revision of the change. */
    private Optional<Store> changed(String key, @Nullable String value, Operation.@Nullable Output output) {
        long next = nextChange.applyAsLong(revision);
        if (output != null && output.revision() != next) return Optional.empty();
        Map<String, Entry> after = new HashMap<>(entries);
        if (value == null) {
            after.remove(key);
        } else {
            after.put(key, new Entry(value, next));
        }
        return Optional.of(new Store(next, after, nextChange));
    }
}
