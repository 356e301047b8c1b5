package io.binnacle.console.api;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.base.text.RawText;
import io.binnacle.console.contract.Contract;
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
    private final Set<String> withoutKeys;
    private final Set<String> withoutKinds;
    private final Map<String, Long> kinds = new TreeMap<>();
    private final List<Contract.PlannedKey> omitted = new ArrayList<>();
    private long count;
    private long leased;
    private long held;

    UndoFilter(Decoder decoder, Query query) {
        this.decoder = decoder;
        withLeased = query.flag("withLeased");
        withHeld = query.flag("withHeld");
        withoutKeys = Set.copyOf(query.text("withoutKeys").lines().toList());
        withoutKinds = Set.copyOf(query.text("withoutKinds").lines().toList());
    }

    boolean admit(Difference write) {
        boolean wanted = admitLease(write) && admitKind(write.key()) && !withoutKeys.contains(Keys.text(write.key()));
        if (!wanted && count++ < Plans.KEYS_MAX) {
            omitted.add(new Contract.PlannedKey(Bytes.of(write.key().toByteArray()), write.kind()));
        }
        return wanted;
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
        KubernetesKey object = decoder.key(key);
        if (object == null) return true;
        String kind = Keys.text(Bytes.of(RawText.bytes(object.resource())));
        if (kinds.size() < KINDS_MAX || kinds.containsKey(kind)) kinds.merge(kind, 1L, Long::sum);
        return !withoutKinds.contains(kind);
    }

    private static boolean hasLease(@Nullable KeyValue pair) {
        return pair != null && pair.lease() != 0;
    }

    Contract.Choices choices() {
        return new Contract.Choices(held, leased, kinds, count, omitted);
    }
}
