package io.binnacle.member.safety.autopilot.repair;

import io.binnacle.member.safety.hashes.HashVerdict.Kind;
import java.lang.ref.WeakReference;

/**
 * One way through a store, from its oldest record up to the revision at which the pass began. A small store takes one
 * round, and a large one a round for each slice. What the pass says of the store is the least that any round said.
 * Core thread only.
 */
final class AuditPass {
    /** Weak, or a pass would keep the index of a replaced database until the next round. */
    private final WeakReference<Object> store;

    private final long lastRevision;
    private long next;
    private boolean repeated;
    private boolean sound = true;
    private boolean confirmed = true;
    private boolean unanimous = true;

    AuditPass(Object store, long lastRevision) {
        this.store = new WeakReference<>(store);
        this.lastRevision = lastRevision;
    }

    boolean isOf(Object other) {
        return store.refersTo(other);
    }

    /** The revision at which the next round begins. */
    long next() {
        return next;
    }

    /**
     * Takes the result of a round that read up to {@code reached}. The pass stays at a difference that may be this
     * member's fault. It tries a slice twice before it goes on without a peer, since a compaction can spoil one try.
     */
    void take(Kind kind, boolean allAgree, long reached) {
        if (kind == Kind.OUTVOTED || kind == Kind.DISPUTED || reached <= next) return;
        repeated = !allAgree && !repeated && reached != Long.MAX_VALUE;
        if (repeated) return;
        sound &= kind != Kind.UNCLEAR;
        confirmed &= kind == Kind.CONFIRMED;
        unanimous &= allAgree;
        next = reached;
    }

    boolean hasEnded() {
        return next > lastRevision;
    }

    /** Whether a majority had every record. */
    boolean isSound() {
        return hasEnded() && sound;
    }

    /** Whether a majority without this member had every record. */
    boolean isConfirmed() {
        return hasEnded() && confirmed;
    }

    /** Whether all other voters had every record. */
    boolean isUnanimous() {
        return hasEnded() && unanimous;
    }
}
