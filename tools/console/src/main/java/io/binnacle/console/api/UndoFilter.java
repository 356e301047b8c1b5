package io.binnacle.console.api;

import io.binnacle.base.Bytes;
import io.binnacle.base.text.RawText;
import io.binnacle.console.source.Keys;
import io.binnacle.console.web.Query;
import io.binnacle.kubernetes.Decoder;
import io.binnacle.kubernetes.KubernetesKey;
import io.binnacle.toolkit.restore.Difference;
import io.binnacle.toolkit.restore.Omission;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Declines the writes that are left out by name, and finds those that may not be meant. Confined to one request. */
final class UndoFilter {
    private static final int KINDS_MAX = 200;

    private final Decoder decoder;
    private final Reversal reversal;
    private final Set<String> withoutKeys;
    private final Set<String> withoutKinds;
    private final Map<String, Long> kinds = new TreeMap<>();
    private final Set<String> unmatchedKeys;
    private final Set<String> unmatchedKinds;
    /** The lost keys that neither the past nor the present has shown so far. */
    private final NavigableSet<Bytes> unseen;

    private @Nullable String changedSince;
    private @Nullable String outdated;

    UndoFilter(Decoder decoder, Query query, Reversal reversal) {
        this.decoder = decoder;
        this.reversal = reversal;
        withoutKeys = Set.copyOf(query.text("withoutKeys").lines().toList());
        withoutKinds = Set.copyOf(query.text("withoutKinds").lines().toList());
        unmatchedKeys = new TreeSet<>(withoutKeys);
        unmatchedKinds = new TreeSet<>(withoutKinds);
        unseen = new TreeSet<>(reversal.lost().keySet());
        unseen.removeIf(key -> reversal.lost().getOrDefault(key, 0L) == 0);
    }

    /** Notes a key of the selection, whether it differs or not. Returns true. */
    boolean see(Bytes key) {
        if (!unmatchedKeys.isEmpty()) unmatchedKeys.remove(Keys.text(key));
        if (!unmatchedKinds.isEmpty()) unmatchedKinds.remove(kind(key));
        unseen.remove(key);
        return true;
    }

    boolean wants(Difference write) {
        String kind = kind(write.key());
        return !withoutKeys.contains(Keys.text(write.key())) && (kind.isEmpty() || !withoutKinds.contains(kind));
    }

    /** Notes a row of the plan. {@code omission} is null for a key that is written. */
    void note(Difference write, @Nullable Omission omission) {
        see(write.key());
        if (omission != null && omission != Omission.DECLINED) return;
        String kind = kind(write.key());
        if (!kind.isEmpty() && (kinds.size() < KINDS_MAX || kinds.containsKey(kind))) kinds.merge(kind, 1L, Long::sum);
        if (omission != null) return;
        if (reversal.hasChangedSince(write)) changedSince = Keys.text(write.key());
        if (reversal.skipsAChange(write)) outdated = Keys.text(write.key());
    }

    private String kind(Bytes key) {
        KubernetesKey object = decoder.key(key);
        return object == null ? "" : Keys.text(Bytes.of(RawText.bytes(object.resource())));
    }

    /** Why the admitted writes may not be what the user means. */
    List<String> dangers() {
        List<String> dangers = new ArrayList<>(List.of(reversal.danger()));
        if (!unmatchedKeys.isEmpty())
            dangers.add("nothing is left out for " + String.join(", ", unmatchedKeys) + ": give a whole key");
        if (!unmatchedKinds.isEmpty())
            dangers.add("nothing is left out for " + String.join(", ", unmatchedKinds)
                    + ": give a kind, as in \"secrets\"");
        if (changedSince != null) dangers.add("this also reverses later writes of others, such as to " + changedSince);
        if (outdated != null)
            dangers.add(
                    "this writes an older state than was lost, since a change in between is not at hand, such as for "
                            + outdated);
        return dangers;
    }

    List<String> warnings() {
        if (unseen.isEmpty()) return List.of();
        return List.of("lost keys that are newer than this past, and cannot come back: " + unseen.size() + ", such as "
                + Keys.text(unseen.first()));
    }

    /** How many lost keys cannot come back, because they are newer than the past. */
    long irrecoverable() {
        return unseen.size();
    }

    /** How many keys of each kind the safeguards have admitted. */
    Map<String, Long> kinds() {
        return kinds;
    }
}
