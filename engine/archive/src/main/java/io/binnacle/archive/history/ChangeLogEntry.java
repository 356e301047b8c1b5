package io.binnacle.archive.history;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.kubernetes.KubernetesKey;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A line of a {@link ChangeLog}. */
public sealed interface ChangeLogEntry {

    /** What happened to a key. */
    enum Kind {
        /** It was put and did not exist before. */
        CREATED,
        UPDATED,
        /** It was put as a Kubernetes object that is marked for deletion. */
        TERMINATING,
        /** It was deleted, or its lease ended. */
        DELETED;

        /** {@code object} is what the key says, if it is a Kubernetes object's. */
        public static Kind of(boolean delete, KeyValue pair, @Nullable KubernetesKey object) {
            if (delete) return DELETED;
            if (object != null && ObjectMeta.isTerminating(pair.value())) return TERMINATING;
            return pair.version() == 1 ? CREATED : UPDATED;
        }
    }

    /**
     * One key's change.
     *
     * @param at when
     * @param kind what happened
     * @param pair the key as written; its bytes are valid only while the entry is visited
     * @param object what the key says, if it is a Kubernetes object's
     */
    record Edit(
            RevisionTime at,
            Kind kind,
            KeyValue pair,
            @Nullable KubernetesKey object) implements ChangeLogEntry {}

    /** A request that deleted keys of the scope also deleted others, of which this is the first. */
    record Beyond(long revision, long count, Bytes first) implements ChangeLogEntry {}

    /** The changes of these revisions cannot be had. */
    record Gap(long first, long last, String reason) implements ChangeLogEntry {}

    /** The changes from a revision on have no times of their own, up to the next one that is dated. */
    record Undated(long first, Instant latest, String reason) implements ChangeLogEntry {}
}
