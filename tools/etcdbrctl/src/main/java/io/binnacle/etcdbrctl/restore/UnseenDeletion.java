package io.binnacle.etcdbrctl.restore;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.format.Change;
import io.binnacle.archive.history.ChangeLogEntry;
import io.binnacle.archive.history.ObjectMeta;
import io.binnacle.archive.history.Scope;
import io.binnacle.kubernetes.Decoder;
import io.binnacle.kubernetes.KubernetesKey;
import io.binnacle.restore.OrderedPairs;
import io.binnacle.toolkit.restore.DeletedKeys;
import io.binnacle.toolkit.restore.Difference;
import io.binnacle.toolkit.restore.LaterChanges;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The keys that were deleted after the newest backup. Not thread-safe.
 *
 * <ol>
 *   <li>The cluster's own history, if it still has it, tells which keys were deleted and their last values.
 *   <li>{@link #compare} lays those over the newest backup. A key of that state is lost if the cluster lacks it, has
 *       marked it for deletion, or has created it again.
 * </ol>
 */
final class UnseenDeletion {
    private final Decoder decoder;
    private final Scope.Shape shape;
    private final LaterChanges later;
    private final DeletedKeys listed;
    private long count;
    private boolean takesNamespace;
    private boolean continuesNamespace;
    private boolean skipsUpdate;

    UnseenDeletion(Decoder decoder, Scope.Shape shape, LaterChanges later) throws IOException {
        this.decoder = decoder;
        this.shape = shape;
        this.later = later;
        long first = namespaceMark();
        listed = new DeletedKeys(keys -> later.changes().stream()
                .filter(change -> change.pair().modRevision() >= first && DeletedKeys.ends(kind(change)))
                .forEach(change -> keys.accept(change.pair().key())));
        for (Change change : later.changes()) {
            KeyValue pair = change.pair();
            boolean isObject = decoder.key(pair.key()) != null;
            listed.follow(kind(change), pair, isObject);
            skipsUpdate |= pair.version() > 1 && listed.test(pair.key()) && ObjectMeta.isOpaque(pair.value(), isObject);
        }
    }

    /** Where the last deletion of the selected namespace began, or 0. What went before that is no part of it. */
    private long namespaceMark() {
        long mark = 0;
        boolean marked = false;
        for (Change change : later.changes()) {
            if (!isTheNamespace(change.pair())) continue;
            boolean marks = kind(change) == ChangeLogEntry.Kind.TERMINATING;
            if (marks && !marked) mark = change.pair().modRevision();
            marked = marks;
        }
        return mark;
    }

    private ChangeLogEntry.Kind kind(Change change) {
        KeyValue pair = change.pair();
        return ChangeLogEntry.Kind.of(change.delete(), pair, decoder.key(pair.key()));
    }

    /** Whether the cluster's history shows that there is none, so that no backup has to be fetched. */
    boolean isRuledOut() {
        return later.areKnown() && listed.isEmpty();
    }

    /** Finds the lost keys, once. Null if there are none, or if they end a deletion whose mark the backup has. */
    @Nullable
    ArchivedDeletion compare(OrderedPairs live, OrderedPairs backedUp, long revision) throws IOException {
        DeletedKeys lost = new DeletedKeys(keys -> Difference.each(live, listed.over(backedUp), one -> {
            KeyValue last = one.to();
            if (last == null) return;
            continuesNamespace |= isTheNamespace(last) && isMarked(last);
            if (!isLost(last, one.from())) return;
            keys.accept(last.key());
            takesNamespace |= isTheNamespace(last);
            KubernetesKey object = decoder.key(last.key());
            // Events expire all the time.
            if (shape == Scope.Shape.KEY || object == null || !object.isEvent()) count++;
        }));
        return count == 0 || continuesNamespace
                ? null
                : new ArchivedDeletion(revision, lost, listed::over, later.rest());
    }

    private boolean isLost(KeyValue last, @Nullable KeyValue live) {
        if (isMarked(last) || (later.areKnown() && !listed.test(last.key()))) return false;
        return new Difference(last, live).isDeletion() || (live != null && isMarked(live));
    }

    private boolean isMarked(KeyValue pair) {
        return decoder.key(pair.key()) != null && ObjectMeta.isTerminating(pair.value());
    }

    private boolean isTheNamespace(KeyValue pair) {
        KubernetesKey object = shape == Scope.Shape.NAMESPACE ? decoder.key(pair.key()) : null;
        return object != null && object.isNamespace();
    }

    /** How many keys were lost, without Events. */
    long count() {
        return count;
    }

    boolean takesNamespace() {
        return takesNamespace;
    }

    /** Whether an update was passed over, because it cannot be read and so may be a mark for deletion. */
    boolean skipsUpdate() {
        return skipsUpdate;
    }
}
