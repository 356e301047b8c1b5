package io.binnacle.console.api;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.history.ChangeLogEntry;
import io.binnacle.base.Bytes;
import io.binnacle.base.text.RawText;
import io.binnacle.console.contract.Contract;
import io.binnacle.console.source.Edit;
import io.binnacle.console.source.Keys;
import io.binnacle.console.web.Query;
import io.binnacle.kubernetes.Decoder;
import io.binnacle.kubernetes.KubernetesKey;
import io.binnacle.toolkit.restore.Difference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Decides which writes an undo leaves out, and counts them. A leased key is often a lock, so it is written only on
 * request. Confined to one request.
 */
final class UndoFilter {
    private static final int KINDS_MAX = 200;

    private final Decoder decoder;
    private final boolean withLeased;
    private final boolean withHeld;
    private final boolean onlyMissing;
    private final Map<Bytes, Edit> undone;
    private final Set<String> withoutKeys;
    private final Set<String> withoutKinds;
    private final Map<String, Long> kinds = new TreeMap<>();
    private final List<Contract.PlannedKey> omitted = new ArrayList<>();
    private final Set<String> unmatchedKeys;
    private final Set<String> unmatchedKinds;
    private @Nullable String changedSince;
    private long count;
    private long leased;
    private long held;

    UndoFilter(Decoder decoder, Query query, Map<Bytes, Edit> undone) {
        this.decoder = decoder;
        this.undone = undone;
        onlyMissing = query.flag("onlyMissing");
        withLeased = query.flag("withLeased");
        withHeld = query.flag("withHeld");
        withoutKeys = Set.copyOf(query.text("withoutKeys").lines().toList());
        withoutKinds = Set.copyOf(query.text("withoutKinds").lines().toList());
        unmatchedKeys = new TreeSet<>(withoutKeys);
        unmatchedKinds = new TreeSet<>(withoutKinds);
    }

    /** Notes a key of the selection, whether it differs or not. Returns true. */
    boolean see(Bytes key) {
        if (!unmatchedKeys.isEmpty()) unmatchedKeys.remove(Keys.text(key));
        if (!unmatchedKinds.isEmpty()) unmatchedKinds.remove(kind(key));
        return true;
    }

    boolean admit(Difference write) {
        see(write.key());
        boolean wanted = (!onlyMissing || write.kind() != Difference.Kind.CHANGED)
                && admitLease(write)
                && admitKind(write.key())
                && !withoutKeys.contains(Keys.text(write.key()));
        if (!wanted && count++ < Plans.KEYS_MAX) {
            omitted.add(new Contract.PlannedKey(Bytes.of(write.key().toByteArray()), write.kind()));
        }
        if (wanted && hasChangedSince(write)) changedSince = Keys.text(write.key());
        return wanted;
    }

    private boolean hasChangedSince(Difference write) {
        Edit own = undone.get(write.key());
        if (own == null) return false;
        KeyValue live = write.from();
        return live == null ? own.kind() != ChangeLogEntry.Kind.DELETED : live.modRevision() != own.revision();
    }

    private boolean admitLease(Difference write) {
        if (hasLease(write.from())) {
            held++;
            return withHeld;
        }
        if (!hasLease(write.to())) return true;
        leased++;
        return withLeased;
    }

    private boolean admitKind(Bytes key) {
        String kind = kind(key);
        if (kind.isEmpty()) return true;
        if (kinds.size() < KINDS_MAX || kinds.containsKey(kind)) kinds.merge(kind, 1L, Long::sum);
        return !withoutKinds.contains(kind);
    }

    private String kind(Bytes key) {
        KubernetesKey object = decoder.key(key);
        return object == null ? "" : Keys.text(Bytes.of(RawText.bytes(object.resource())));
    }

    /** Why the admitted writes may not be what the user means. */
    List<String> dangers() {
        List<String> dangers = new ArrayList<>();
        if (!unmatchedKeys.isEmpty())
            dangers.add("nothing is left out for " + String.join(", ", unmatchedKeys) + ": give a whole key");
        if (!unmatchedKinds.isEmpty())
            dangers.add("nothing is left out for " + String.join(", ", unmatchedKinds)
                    + ": give a kind, as in \"secrets\"");
        if (changedSince != null) dangers.add("this also reverses later writes of others, such as to " + changedSince);
        return dangers;
    }

    private static boolean hasLease(@Nullable KeyValue pair) {
        return pair != null && pair.lease() != 0;
    }

    Contract.Choices choices() {
        return new Contract.Choices(held, leased, kinds, count, omitted);
    }
}
