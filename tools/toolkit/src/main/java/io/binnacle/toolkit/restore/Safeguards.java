package io.binnacle.toolkit.restore;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.history.ObjectMeta;
import io.binnacle.archive.history.Scope;
import io.binnacle.base.Bytes;
import io.binnacle.kubernetes.Decoder;
import io.binnacle.kubernetes.KubernetesKey;
import io.binnacle.toolkit.cli.Log;
import java.io.IOException;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The rule of every recovery: it destroys nothing that lives now, unless the user has asked for that. To name a key or
 * a prefix, and a moment, asks for their old values. To name a namespace or a deletion asks only for what is missing.
 * Not thread-safe.
 */
public final class Safeguards {
    private static final int GENERATIONS_MAX = 8;
    private static final int OWNERS_MAX = 1_000_000;
    private static final Bytes PROTOBUF = Bytes.utf8("k8s\0");
    private static final ObjectMeta UNKNOWN = new ObjectMeta("", List.of(), null);

    private final Decoder decoder;
    private final Scope.Shape shape;
    private final Set<Approval> approvals = EnumSet.allOf(Approval.class);
    private final boolean overwrites;
    private final Predicate<Bytes> deleted;
    /** The old uids of the objects that will not come back, because they or their owners were made anew. */
    private final Set<String> superseded = new HashSet<>();

    private final Map<Omission, Long> met = new EnumMap<>(Omission.class);

    /** {@code deleted} picks the keys of the deletion to undo, and is null for going back to a moment. */
    public Safeguards(
            Decoder decoder, Scope.Shape shape, Predicate<Approval> asked, @Nullable Predicate<Bytes> deleted) {
        this.decoder = decoder;
        this.shape = shape;
        approvals.removeIf(asked.negate());
        this.deleted = deleted == null ? _ -> true : deleted;
        boolean named = deleted == null && shape != Scope.Shape.NAMESPACE;
        overwrites = !asks(Approval.ONLY_MISSING) && (asks(Approval.OVERWRITE) || asks(Approval.DELETE_NEWER) || named);
    }

    private boolean asks(Approval approval) {
        return approvals.contains(approval);
    }

    /** Whether keys that exist get their old values. */
    public boolean overwrites() {
        return overwrites;
    }

    boolean waitsForControllers() {
        return !asks(Approval.WHILE_CONTROLLERS_RUN);
    }

    Decoder decoder() {
        return decoder;
    }

    /** Refuses a namespace that was marked for deletion then. */
    void checkWhole(Difference difference) throws PutBack.Incomplete {
        KubernetesKey object = shape == Scope.Shape.NAMESPACE ? decoder.key(difference.key()) : null;
        if (object != null && object.isNamespace() && isTerminating(difference.to()))
            throw new PutBack.Incomplete("namespace " + Log.printable(object.namespace()));
    }

    /** Whether a key that differs is none of the plan's business: it is newer, or the deletion did not touch it. */
    boolean ignores(Difference difference) {
        if (difference.to() == null) return !asks(Approval.DELETE_NEWER);
        return difference.from() != null && !deleted.test(difference.key());
    }

    /** Must see all differences before {@link #objection} judges one, since an owner may come after what it owns. */
    void survey(DifferenceFile differences) throws IOException {
        if (replaces()) return;
        for (int generation = 0; generation < GENERATIONS_MAX; generation++) {
            int known = superseded.size();
            differences.each(_ -> true, (_, one) -> {
                if (isRecreated(one) || isOrphan(one))
                    superseded.add(meta(one.to()).uid());
                if (superseded.size() > OWNERS_MAX)
                    throw new IOException("too many objects were made anew: select fewer");
            });
            if (superseded.size() == known) return;
        }
    }

    /** Why the write must be left out, or null. */
    @Nullable
    Omission objection(Difference write) {
        if (!deleted.test(write.key())) return Omission.OTHER_DELETION;
        if (isRecreated(write)) {
            if (stands(Omission.RECREATED, replaces())) return Omission.RECREATED;
        } else if (write.kind() == Difference.Kind.CHANGED && !unmarks(write)) {
            if (stands(Omission.EXISTS, overwrites))
                return asks(Approval.ONLY_MISSING) ? Omission.PRESENT : Omission.EXISTS;
        }
        if (isOrphan(write)) return Omission.ORPHAN;
        // A leased key is often a lock.
        if (hasLease(write.from())) return stands(Omission.HELD, asks(Approval.WITH_HELD)) ? Omission.HELD : null;
        return hasLease(write.to()) && stands(Omission.LEASED, asks(Approval.WITH_LEASED)) ? Omission.LEASED : null;
    }

    /** Whether to leave a key out gives the user less than they named. Nobody names a namespace for its Events. */
    boolean fallsShort(Difference write, Omission omission) {
        KubernetesKey object = shape == Scope.Shape.NAMESPACE ? decoder.key(write.key()) : null;
        if (object != null && object.isEvent()) return false;
        return switch (omission) {
            case PRESENT, OTHER_DELETION, DECLINED -> false;
            case RECREATED, HELD -> !asks(Approval.ONLY_MISSING);
            case UNREADABLE, EXISTS, ORPHAN, LEASED -> true;
        };
    }

    /** An object that is marked for deletion is as good as missing. */
    private boolean unmarks(Difference write) {
        return !asks(Approval.ONLY_MISSING) && isTerminating(write.from()) && !isTerminating(write.to());
    }

    private boolean replaces() {
        return asks(Approval.REPLACE_RECREATED) && !asks(Approval.ONLY_MISSING);
    }

    private boolean stands(Omission objection, boolean waived) {
        met.merge(objection, 1L, Long::sum);
        return !waived;
    }

    /** How many keys met an objection that the user can waive, whether it was waived or not. */
    public long met(Omission objection) {
        return met.getOrDefault(objection, 0L);
    }

    /** Where a uid cannot be read, a key that was created again counts as another object. */
    boolean isRecreated(Difference write) {
        KeyValue live = write.from();
        KeyValue past = write.to();
        if (live == null || past == null) return false;
        String liveUid = meta(live).uid();
        String pastUid = meta(past).uid();
        if (!liveUid.isEmpty() && !pastUid.isEmpty()) return !liveUid.equals(pastUid);
        return isOpaque(write) && live.createRevision() != past.createRevision();
    }

    /** Whether one of the values may be an object, but cannot be read. */
    boolean isOpaque(Difference write) {
        return isOpaque(write.from()) || isOpaque(write.to());
    }

    private boolean isOpaque(@Nullable KeyValue pair) {
        return pair != null && mayBeObject(pair) && read(pair) == null;
    }

    /** Until the garbage collector took it, an old pod would run beside its successor, on the same volume. */
    private boolean isOrphan(Difference write) {
        if (superseded.isEmpty()) return false;
        List<String> owners = meta(write.to()).owners();
        return !owners.isEmpty() && superseded.containsAll(owners);
    }

    boolean isTerminating(@Nullable KeyValue pair) {
        return meta(pair).deletionRequested() != null;
    }

    /** Empty unless the pair is an object that can be read. */
    ObjectMeta meta(@Nullable KeyValue pair) {
        if (pair == null || !(mayBeObject(pair) || pair.value().startsWith(PROTOBUF))) return UNKNOWN;
        return Objects.requireNonNullElse(read(pair), UNKNOWN);
    }

    private boolean mayBeObject(KeyValue pair) {
        return ObjectMeta.isWrapped(pair.value()) || decoder.key(pair.key()) != null;
    }

    /** Decodes the whole value only if the quick way fails, as it does for an encrypted one. */
    private @Nullable ObjectMeta read(KeyValue pair) {
        ObjectMeta plain = ObjectMeta.read(pair.value());
        return plain != null ? plain : ObjectMeta.of(decoder.decode(pair));
    }

    private static boolean hasLease(@Nullable KeyValue pair) {
        return pair != null && pair.lease() != 0;
    }
}
