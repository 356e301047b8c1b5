package io.binnacle.archive.history;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.kubernetes.KubernetesKey;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Turns stored changes into the entries of a span and scope. */
final class EntryEmitter {
    /** The pace that is assumed for undated revisions. */
    private static final double REVISION_SECONDS = 0.1;

    private final ChangeLog.Span span;
    private final Scope scope;
    private final ChangeLog.Visitor visitor;
    private @Nullable RevisionTime first;
    private @Nullable RevisionTime last;
    /** Held back until an undated change proves to lie in the span. */
    private ChangeLogEntry.@Nullable Undated undated;

    private boolean ended;

    /** What the last revision has deleted outside the scope, and whether it has deleted inside. */
    private ChangeLogEntry.@Nullable Beyond beyond;

    private boolean deletedInside;

    EntryEmitter(ChangeLog.Span span, Scope scope, ChangeLog.Visitor visitor) {
        this.span = span;
        this.scope = scope;
        this.visitor = visitor;
    }

    void gap(ChangeLogEntry.Gap gap) throws IOException {
        endRevision();
        if (!ended) visitor.accept(gap);
    }

    void undated(long revision, Instant latest, String reason) {
        undated = new ChangeLogEntry.Undated(revision, latest, reason);
    }

    void change(boolean delete, KeyValue pair, Instant time, boolean dated) throws IOException {
        // The record that bumps a revision has an empty key.
        if (ended || pair.key().isEmpty()) return;
        if (last == null || last.revision() != pair.modRevision()) {
            endRevision();
            ended = dated && time.isAfter(span.until());
            if (ended || (last == null && time.isBefore(span.since()))) return;
            last = new RevisionTime(pair.modRevision(), time, dated, elapsedSeconds(time, dated));
            if (first == null) first = last;
        }
        if (undated != null && !dated) visitor.accept(undated);
        undated = null;
        if (!scope.keys().test(pair.key())) {
            if (delete) noteBeyond(pair);
            return;
        }
        deletedInside |= delete;
        KubernetesKey object = scope.kubernetes().parse(pair.key());
        visitor.accept(new ChangeLogEntry.Edit(last, ChangeLogEntry.Kind.of(delete, pair, object), pair, object));
    }

    /** Unrelated Events share a lease, and so expire together. */
    private void noteBeyond(KeyValue pair) {
        KubernetesKey object = scope.kubernetes().parse(pair.key());
        if (object != null && object.isEvent()) return;
        beyond = beyond == null
                ? new ChangeLogEntry.Beyond(
                        pair.modRevision(), 1, Bytes.of(pair.key().toByteArray()))
                : new ChangeLogEntry.Beyond(beyond.revision(), beyond.count() + 1, beyond.first());
    }

    private void endRevision() throws IOException {
        if (beyond != null && deletedInside) visitor.accept(beyond);
        beyond = null;
        deletedInside = false;
    }

    private double elapsedSeconds(Instant time, boolean dated) {
        if (last == null) return 0;
        Duration step = Duration.between(last.time(), time);
        double seconds = step.isNegative() ? 0 : step.toSeconds() + step.toNanosPart() / 1e9;
        return last.elapsedSeconds() + seconds + (dated ? 0 : REVISION_SECONDS);
    }

    ChangeLog.Extent end() throws IOException {
        endRevision();
        return new ChangeLog.Extent(first, last);
    }
}
