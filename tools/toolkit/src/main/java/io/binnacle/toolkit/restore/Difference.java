package io.binnacle.toolkit.restore;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.restore.OrderedPairs;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One key in two states. It counts as unchanged if value and lease are the same, whatever its revisions.
 *
 * @param from the key in the first state, or null
 * @param to the key in the second state, or null
 */
public record Difference(@Nullable KeyValue from, @Nullable KeyValue to) {
    /** Counts differences by their kind. */
    public static final class Counts {
        private final Map<Difference.Kind, Long> counts = new EnumMap<>(Difference.Kind.class);

        public void count(Difference.Kind kind) {
            counts.merge(kind, 1L, Long::sum);
        }

        public long of(Difference.Kind kind) {
            return counts.getOrDefault(kind, 0L);
        }

        /** The number of keys in the second state. */
        public long remaining() {
            return of(Difference.Kind.ADDED) + of(Difference.Kind.CHANGED) + of(Difference.Kind.UNCHANGED);
        }
    }

    /** What leads from the first state to the second. */
    public enum Kind {
        ADDED,
        CHANGED,
        REMOVED,
        UNCHANGED;

        public static final List<Kind> CHANGES = List.of(ADDED, CHANGED, REMOVED);
    }

    /** Receives differences. */
    @FunctionalInterface
    public interface Visitor {
        void accept(Difference difference) throws IOException;
    }

    /** Visits every key of either state, in order. */
    public static void each(OrderedPairs first, OrderedPairs second, Visitor visitor) throws IOException {
        KeyValue from = first.next();
        KeyValue to = second.next();
        while (from != null || to != null) {
            int order = order(from, to);
            visitor.accept(new Difference(order <= 0 ? from : null, order >= 0 ? to : null));
            if (order <= 0) from = first.next();
            if (order >= 0) to = second.next();
        }
    }

    /** Compares by key. The end of a state, null, comes last. */
    static int order(@Nullable KeyValue from, @Nullable KeyValue to) {
        if (from == null) return 1;
        return to == null ? -1 : from.key().compareTo(to.key());
    }

    public Bytes key() {
        return Check.present(from == null ? to : from).key();
    }

    /** Whether the key was deleted between the states, though it may have been created again. */
    public boolean isDeletion() {
        return from != null && (to == null || to.createRevision() > from.modRevision());
    }

    public Kind kind() {
        if (from == null) return Kind.ADDED;
        if (to == null) return Kind.REMOVED;
        return from.value().equals(to.value()) && from.lease() == to.lease() ? Kind.UNCHANGED : Kind.CHANGED;
    }
}
