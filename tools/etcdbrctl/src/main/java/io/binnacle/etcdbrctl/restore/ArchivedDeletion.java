package io.binnacle.etcdbrctl.restore;

import io.binnacle.archive.history.Burst;
import io.binnacle.archive.history.ChangeLog;
import io.binnacle.archive.history.ChangeLogEntry;
import io.binnacle.archive.history.Scope;
import io.binnacle.base.Bytes;
import io.binnacle.restore.OrderedPairs;
import io.binnacle.toolkit.restore.DeletedKeys;
import io.binnacle.toolkit.restore.KeySelection;
import io.binnacle.toolkit.restore.Remainder;
import io.binnacle.toolkit.restore.Revisions;
import java.io.IOException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * A deletion, and the revision of the backups that its undo begins with.
 *
 * @param keys picks those that it took
 * @param values turns the state at {@code revisionBefore} into their last values
 * @param rest the keys that its requests took and that are not selected
 */
record ArchivedDeletion(
        long revisionBefore, Predicate<Bytes> keys, UnaryOperator<OrderedPairs> values, Remainder rest) {
    static Revisions revisions(Burst burst) {
        return new Revisions(burst.first().revision(), burst.last().revision());
    }

    /** A namespace's deletion takes all that it held at its mark, even if the backups have not seen the end yet. */
    static ArchivedDeletion of(ChangeLog log, Scope scope, Burst burst) throws IOException {
        if (burst.group().type() != Burst.Type.WHOLE_NAMESPACE) return read(log, scope, revisions(burst));
        KeySelection namespace = KeySelection.namespace(burst.group().name(), scope.kubernetes());
        Remainder rest = new Remainder(scope.keys());
        scan(log, scope, revisions(burst), rest, _ -> {});
        return new ArchivedDeletion(burst.revisionBefore(), namespace::contains, UnaryOperator.identity(), rest);
    }

    static ArchivedDeletion read(ChangeLog log, Scope scope, Revisions revisions) throws IOException {
        Remainder rest = new Remainder(scope.keys());
        DeletedKeys deleted = new DeletedKeys(keys -> scan(log, scope, revisions, rest, keys));
        if (deleted.isEmpty()) {
            throw new IOException("the backups have no deletion of these keys in revisions " + revisions
                    + ": log --deletions lists all");
        }
        // Only now is it known whose values to keep, and all that were written may not fit the heap.
        log.edits(revisions.first(), revisions.last(), scope, edit -> {
            deleted.follow(edit.kind(), edit.pair(), edit.object() != null);
        });
        return new ArchivedDeletion(revisions.first() - 1, deleted, deleted::over, rest);
    }

    /** Tells {@code rest} all deletions, and {@code ended} the selected keys that were deleted or marked. */
    private static void scan(ChangeLog log, Scope scope, Revisions revisions, Remainder rest, Consumer<Bytes> ended)
            throws IOException {
        log.edits(revisions.first(), revisions.last(), KeySelection.ALL.scope(scope.kubernetes()), edit -> {
            Bytes key = edit.pair().key();
            if (edit.kind() == ChangeLogEntry.Kind.DELETED) rest.add(edit.at().revision(), key);
            if (DeletedKeys.ends(edit.kind()) && scope.keys().test(key)) ended.accept(key);
        });
    }
}
