package io.binnacle.proxy.grpc;

import com.google.protobuf.MessageLite;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.etcdserverpb.ResponseHeader;
import io.binnacle.api.etcdserverpb.ResponseOp;
import io.binnacle.api.etcdserverpb.TxnResponse;
import io.binnacle.api.kv.Compare;
import io.binnacle.api.kv.Op;
import io.binnacle.api.kv.Put;
import io.binnacle.api.kv.Range;
import io.binnacle.api.kv.Txn;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.base.Bytes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves linearizable single-key reads without contacting the cluster. The proxy holds the keys read through it, and a
 * write through any proxy first makes the holder release the key. All writers must use proxies with the same prefix.
 * Thread-safe; methods block.
 */
final class LeasingKv {

    private static final Logger LOG = LoggerFactory.getLogger(LeasingKv.class);
    private static final long TTL_SECONDS = 60;
    private static final long RENEWAL_SECONDS = TTL_SECONDS / 3;
    private static final long PAUSE_SECONDS = 1;
    /** Maximum marks per response; the rest are handled in later rounds. */
    private static final long MARKS_MAX = 1_000;

    private static final int LEASE = 4;
    private static final int LEASE_OPERAND = 8;

    private final Upstream upstream;
    private final LeasingCalls calls;
    private final boolean wanted;
    private volatile @Nullable LeasingSession session;
    private volatile boolean closed;
    private final LongAdder answered = new LongAdder();

    /** An empty {@code prefix} disables leasing, so requests are forwarded unchanged. */
    LeasingKv(Upstream upstream, Keyspace keys, Bytes prefix) {
        this.upstream = upstream;
        this.calls = new LeasingCalls(upstream, keys, prefix);
        this.wanted = !prefix.isEmpty();
    }

    /** Maintains a leasing session until closed. */
    void run() throws InterruptedException {
        while (!closed) {
            try {
                long askedAt = System.nanoTime();
                hold(new LeasingSession(calls, ClusterLease.grant(upstream, TTL_SECONDS), askedAt, TTL_SECONDS));
            } catch (Refused refused) {
                LOG.atWarn()
                        .addKeyValue("error", refused.getMessage())
                        .log("leasing session failed; keys cannot be cached");
            }
            TimeUnit.SECONDS.sleep(PAUSE_SECONDS);
        }
    }

    private void hold(LeasingSession begun) throws InterruptedException {
        session = begun;
        LastingTask.start("held-keys", begun::run);
        while (begun.isValid()) TimeUnit.SECONDS.sleep(begun.renew() ? RENEWAL_SECONDS : PAUSE_SECONDS);
        begun.end();
        begun.revoke();
    }

    /** Serves a read from the held keys if possible; otherwise {@code plain} queries the cluster. */
    Bytes read(Range read, CallContext caller, NewestRevision.Read plain) throws Refused, InterruptedException {
        LeasingSession now = session;
        if (now == null || !now.isValid() || !caller.anonymous() || !isOfOneValue(read)) return plain.reply();
        Bytes kept = now.held().reply(read.key());
        if (kept != null) {
            answered.increment();
            return kept;
        }
        HeldKeys.Entry asked = read.serializable() ? null : now.held().ask(read.key());
        if (asked == null) return plain.reply();
        if (!asked.isNew()) {
            Bytes reply = plain.reply();
            now.held().keep(read.key(), asked, asked.created(), reply);
            return reply;
        }
        try {
            return acquire(now, read, asked, caller);
        } finally {
            trim(now, caller);
        }
    }

    /** Whether this is a full read of a single key at the current revision. */
    private static boolean isOfOneValue(Range read) {
        return read.rangeEnd().isEmpty()
                && read.revision() == 0
                && !read.keysOnly()
                && !read.countOnly()
                && !read.isFiltered();
    }

    /** Reads a key and acquires it, unless it is held elsewhere or attached to a lease. */
    private Bytes acquire(LeasingSession now, Range read, HeldKeys.Entry asked, CallContext caller)
            throws Refused, InterruptedException {
        Bytes key = read.key();
        Bytes mark = calls.mark(key);
        boolean done = false;
        try {
            Compare free = LeasingCalls.created(mark, Bytes.EMPTY, LeasingCalls.EQUAL, 0);
            Compare lasting = new Compare(LeasingCalls.EQUAL, LEASE, key, LEASE_OPERAND, 0, Bytes.EMPTY, Bytes.EMPTY);
            TxnResponse response = calls.ask(
                    new Txn(
                            List.of(free, lasting),
                            List.of(read, new Put(mark, Bytes.EMPTY, now.leaseId(), false, false, false)),
                            List.of(read, marks(mark, Bytes.EMPTY))),
                    true, // a repeat finds the mark of the first attempt, and releases it
                    caller);
            RangeResponse found = response.getResponses(0).getResponseRange();
            Bytes reply = Upstream.encoded(found.toBuilder().setHeader(response.getHeader()));
            if (response.getSucceeded()) {
                now.held().keep(key, asked, response.getHeader().getRevision(), reply);
                done = true;
            } else {
                // An untracked mark of our own is left over from a call whose response was lost or arrived too late.
                for (KeyValue own : response.getResponses(1).getResponseRange().getKvsList()) {
                    if (own.getLease() == now.leaseId()) now.release(key, own.getCreateRevision(), caller);
                }
            }
            return reply;
        } finally {
            if (!done) now.held().rest(key, Long.MAX_VALUE);
        }
    }

    private static Range marks(Bytes mark, Bytes markEnd) {
        return new Range(mark, markEnd, MARKS_MAX, 0, 0, 0, false, false, false, 0, 0, 0, 0);
    }

    /** Releases keys in excess of the limits. */
    private void trim(LeasingSession now, CallContext caller) throws Refused, InterruptedException {
        for (var eldest = now.held().surplus();
                eldest != null;
                eldest = now.held().surplus()) {
            if (!eldest.getValue().isNew()) {
                calls.remove(calls.mark(eldest.getKey()), eldest.getValue().created(), caller);
            }
        }
    }

    /** Executes a request once no other proxy holds the keys it writes. {@code plain} sends it without that check. */
    Bytes write(Op request, Set<WrittenSpan> written, CallContext caller, NewestRevision.Read plain)
            throws Refused, InterruptedException {
        if (!wanted || written.isEmpty()) return plain.reply();
        while (true) {
            LeasingSession now = session;
            TxnResponse response =
                    attempt(request, written, now == null ? new HeldKeys(System::nanoTime) : now.held(), caller);
            if (response.getSucceeded()) return replyOf(response);
            List<KeyValue> others = new ArrayList<>();
            for (ResponseOp found : response.getResponsesList()) {
                for (KeyValue mark : found.getResponseRange().getKvsList()) {
                    if (now != null && mark.getLease() == now.leaseId()) {
                        now.release(calls.marked(mark), mark.getCreateRevision(), caller);
                    } else {
                        others.add(mark);
                    }
                }
            }
            for (KeyValue mark : others) calls.revoke(key(mark), mark.getCreateRevision(), caller);
            for (KeyValue mark : others) {
                calls.awaitRemoval(key(mark), response.getHeader().getRevision() + 1, caller);
            }
        }
    }

    private static Bytes key(KeyValue mark) {
        return Bytes.of(mark.getKey().toByteArray());
    }

    /**
     * Attempts a request on condition that no other proxy holds its keys. If the condition fails, the response lists
     * the marks.
     */
    private TxnResponse attempt(Op request, Set<WrittenSpan> written, HeldKeys held, CallContext caller)
            throws Refused, InterruptedException {
        Map<Bytes, Long> begun = new HashMap<>();
        List<Compare> conditions = new ArrayList<>();
        List<Op> marks = new ArrayList<>();
        boolean answered = false;
        try {
            for (WrittenSpan span : written) {
                // A key attached to a lease can expire without notice, so it must not be held.
                boolean holdable = span.isOneKey() && !span.leased();
                long created = holdable ? begun.computeIfAbsent(span.key(), held::beginWrite) : 0;
                Bytes mark = calls.mark(span.key());
                Bytes markEnd = calls.markEnd(span.rangeEnd());
                conditions.add(LeasingCalls.created(mark, markEnd, LeasingCalls.LESS, created + 1));
                marks.add(marks(mark, markEnd));
            }
            TxnResponse response = calls.ask(new Txn(conditions, List.of(request), marks), false, caller);
            answered = true;
            return response;
        } finally {
            for (Map.Entry<Bytes, Long> each : begun.entrySet()) {
                if (answered) {
                    held.endWrite(each.getKey(), each.getValue());
                } else {
                    held.rest(each.getKey(), Long.MAX_VALUE); // the write may still be applied
                }
            }
        }
    }

    /** Unwraps the response to the original request. */
    private static Bytes replyOf(TxnResponse response) {
        ResponseHeader header = response.getHeader();
        ResponseOp op = response.getResponses(0);
        MessageLite.Builder reply = switch (op.getResponseCase()) {
            case RESPONSE_PUT -> op.getResponsePut().toBuilder().setHeader(header);
            case RESPONSE_DELETE_RANGE ->
                op.getResponseDeleteRange().toBuilder().setHeader(header);
            case RESPONSE_TXN -> op.getResponseTxn().toBuilder().setHeader(header);
            case RESPONSE_RANGE, RESPONSE_NOT_SET ->
                throw new IllegalStateException("unexpected response to a write: " + op.getResponseCase());
        };
        return Upstream.encoded(reply);
    }

    /** The number of reads served without contacting the cluster. */
    long answered() {
        return answered.sum();
    }

    /** Drops all held keys because read permissions may have changed. */
    void forget() {
        LeasingSession now = session;
        if (now != null) now.end();
    }

    /** Stops leasing and releases all keys. */
    void close() {
        closed = true;
        LeasingSession now = session;
        if (now == null) return;
        now.end();
        try {
            now.revoke();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }
}
