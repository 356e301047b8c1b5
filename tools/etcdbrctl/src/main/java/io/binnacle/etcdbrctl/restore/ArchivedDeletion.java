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
        return new ArchivedDeletion(
                burst.revisionBefore(),
                namespace::contains,
                UnaryOperator.identity(),
                rest(log, scope, revisions(burst)));
    }

    static ArchivedDeletion read(ChangeLog log, Scope scope, Revisions revisions) throws IOException {
        DeletedKeys deleted = new DeletedKeys(keys -> log.edits(revisions.first(), revisions.last(), scope, edit -> {
            if (DeletedKeys.ends(edit.kind())) keys.accept(edit.pair().key());
        }));
        if (deleted.isEmpty()) {
            throw new IOException("the backups have no deletion of these keys in revisions " + revisions
                    + ": log --deletions lists all");
        }
        log.edits(revisions.first(), revisions.last(), scope, edit -> {
            deleted.follow(edit.kind(), edit.pair(), edit.object() != null);
        });
        return new ArchivedDeletion(revisions.first() - 1, deleted, deleted::over, rest(log, scope, revisions));
    }

    private static Remainder rest(ChangeLog log, Scope scope, Revisions revisions) throws IOException {
        Remainder rest = new Remainder(scope.keys());
        log.edits(revisions.first(), revisions.last(), KeySelection.ALL.scope(scope.kubernetes()), edit -> {
            if (edit.kind() == ChangeLogEntry.Kind.DELETED)
                rest.add(edit.at().revision(), edit.pair().key());
        });
        return rest;
    }
}
