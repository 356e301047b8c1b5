package io.binnacle.prove.history;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The sequential store that histories are explained by: keys and one revision, which grows with every change.
 * Immutable.
 *
 * <p>As every answer carries the revision, an answered operation fits at few places only; that is what keeps the search
 * short.
 *
 * @param revision the newest that an answer has named
 * @param entries the keys of the history that are there
 * @param nextChange from a revision to that of the next change of such a key; between the two, others wrote other keys
 */
public record Store(long revision, Map<String, Entry> entries, LongUnaryOperator nextChange) {
    @SuppressWarnings("UnnecessaryLambda") // one instance: stores are equal where their parts are
    private static final LongUnaryOperator EVERY_REVISION = revision -> revision + 1;

    /** A store that nobody writes to but the clients of the history. */
    public Store(long revision, Map<String, Entry> entries) {
        this(revision, entries, EVERY_REVISION);
    }

    /** Copies the map. */
    public Store {
        entries = Map.copyOf(entries);
    }

    /** A key's value and last change. */
    public record Entry(String value, long modRevision) {}

    /** A store without keys at a revision. */
    public static Store empty(long revision) {
        return new Store(revision, Map.of());
    }

    /**
     * The store after an operation, or nothing where the answer cannot come from this state. An unknown outcome fits
     * everywhere.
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

    /** An answer may name this revision, or one that others made since. */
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

    /** An answer must name the revision of the change. */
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
