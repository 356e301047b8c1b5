package io.binnacle.member.safety.autopilot.space;

import io.binnacle.api.kv.Op;
import io.binnacle.api.kv.Put;
import io.binnacle.api.kv.Txn;
import io.binnacle.base.Bytes;
import io.binnacle.base.text.HumanBytes;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.state.actions.Action;
import io.binnacle.mvcc.index.KeyRevision;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Judges writes before they are proposed, by the operator's limits and by what the {@link SpacePilot} has decided.
 * Thread-safe.
 */
public final class SpaceGuard {

    /** A key may always grow by this much, since Kubernetes marks an object before it deletes it. */
    private static final long SLACK_BYTES = 256;

    /** A prefix with a limit. */
    static final class Limit {
        final Bytes prefix;
        final long bytesMax;
        /** The last count, plus what this member has admitted since that count began. */
        final AtomicLong bytes = new AtomicLong();

        volatile boolean reached;

        private Limit(Bytes prefix, long bytesMax) {
            this.prefix = prefix;
            this.bytesMax = bytesMax;
        }
    }

    private final LocalMember member;
    private final Watermarks marks;
    private final List<Limit> limits = new ArrayList<>();
    private final AtomicLong wantedBytes = new AtomicLong();
    private volatile List<Bytes> refused = List.of();
    private volatile KeyLayout keys = KeyLayout.DEFAULT;
    private volatile long judgedBytes = Long.MAX_VALUE;

    /** Refuses only what the operator has limited, until a pilot takes charge of it. */
    public SpaceGuard(LocalMember member) {
        this.member = member;
        this.marks = new Watermarks(member.setup().storage().quotaBytes());
        if (!member.autopilot().allows(Action.LIMIT_PREFIX)) return;
        member.autopilot()
                .settings()
                .prefixLimits()
                .forEach((prefix, bytes) -> limits.add(new Limit(Bytes.utf8(prefix), bytes)));
    }

    /**
     * Whether a write must wait because it would cross a watermark that the pilot has not evaluated yet. Otherwise a
     * fast writer could fill the reserve between two of the pilot's rounds. The wait lasts for one survey.
     */
    public boolean holds(Op write, long costBytes) {
        long judged = judgedBytes;
        if (judged == Long.MAX_VALUE || costBytes == 0) return false;
        long wanted = member.database().backend().usedBytes() + costBytes;
        if (wanted + member.proposals().pendingBytes() < judged || runaway(write) != null) return false;
        if (wanted >= judged && wantedBytes.getAndAccumulate(wanted, Math::max) == 0) {
            member.agents().wakeCore();
        }
        return true;
    }

    /** Whether any write can be refused at present. */
    public boolean mayRefuse() {
        return !limits.isEmpty() || !refused.isEmpty();
    }

    /** The prefix for which a write is refused, empty for all keys. If null, the write counts against the limits. */
    public @Nullable String refusal(Op write) {
        Bytes prefix = runaway(write);
        if (prefix == null && !limits.isEmpty()) prefix = exceeded(flatten(write));
        return prefix == null ? null : KeyLayout.name(prefix);
    }

    /**
     * The refused prefix that a write would enlarge, or null. Updates of the same size pass, because Kubernetes updates
     * an object in order to delete it. They are refused only when history has filled the store to the critical mark.
     */
    private @Nullable Bytes runaway(Op write) {
        List<Bytes> prefixes = refused;
        if (prefixes.isEmpty()) return null;
        boolean critical = member.database().backend().usedBytes() >= marks.critical();
        for (Op op : flatten(write)) {
            if (!(op instanceof Put put)) continue;
            boolean vital = keys.isVital(put.key());
            for (Bytes prefix : prefixes) {
                if (!put.key().startsWith(prefix) || (vital && prefix.isEmpty())) continue;
                if ((critical && prefix.isEmpty()) || growth(put) > 0) return prefix;
            }
        }
        return null;
    }

    private @Nullable Bytes exceeded(List<Op> ops) {
        long[] growths = new long[limits.size()];
        for (int at = 0; at < growths.length; at++) {
            Limit limit = limits.get(at);
            for (Op op : ops) {
                if (op instanceof Put put && put.key().startsWith(limit.prefix)) growths[at] += growth(put);
            }
            if (growths[at] > 0 && growths[at] > limit.bytesMax - limit.bytes.get()) return reach(limit);
        }
        for (int at = 0; at < growths.length; at++) {
            if (growths[at] > 0) limits.get(at).bytes.addAndGet(growths[at]);
        }
        return null;
    }

    private Bytes reach(Limit limit) {
        if (!limit.reached) {
            limit.reached = true;
            String reason =
                    KeyLayout.name(limit.prefix) + " has reached its limit of " + HumanBytes.format(limit.bytesMax);
            member.autopilot().take(Action.LIMIT_PREFIX, reason);
        }
        return limit.prefix;
    }

    /** About what a put adds to the current keys; 0 for an update within the slack. */
    private long growth(Put put) {
        long bytes = (long) put.key().length() + put.value().length();
        KeyRevision old = new KeyRevision();
        if (!member.published().kv().index().findLive(put.key(), Long.MAX_VALUE, old)) return bytes;
        return bytes - old.length() > SLACK_BYTES ? bytes - old.length() : 0;
    }

    /** A write and the operations of all its branches, since nobody knows yet which will run. */
    public static List<Op> flatten(Op write) {
        if (!(write instanceof Txn)) return List.of(write);
        List<Op> all = new ArrayList<>();
        all.add(write);
        for (int at = 0; at < all.size(); at++) {
            if (!(all.get(at) instanceof Txn txn)) continue;
            all.addAll(txn.success());
            all.addAll(txn.failure());
        }
        return Collections.unmodifiableList(all);
    }

    /** What the last survey has learned about the keys. */
    public KeyLayout keys() {
        return keys;
    }

    void keys(KeyLayout learned) {
        keys = learned;
    }

    Watermarks marks() {
        return marks;
    }

    List<Limit> limits() {
        return limits;
    }

    List<Bytes> refused() {
        return refused;
    }

    void refuse(List<Bytes> prefixes) {
        refused = List.copyOf(prefixes);
    }

    /** The level that the waiting writes would reach; 0 if none waits for a judgement. */
    long wantedBytes() {
        return wantedBytes.get();
    }

    /** Lets writes pass up to the next mark above a level that was judged. Those that still wait will ask again. */
    void judged(long bytes) {
        if (member.autopilot().allows(Action.REFUSE_PREFIX)) judgedBytes = marks.nextAbove(bytes);
        wantedBytes.set(0);
    }
}
