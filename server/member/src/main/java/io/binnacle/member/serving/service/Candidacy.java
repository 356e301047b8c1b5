package io.binnacle.member.serving.service;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.binnacle.api.etcdserverpb.Compare;
import io.binnacle.api.etcdserverpb.LeaseGrantRequest;
import io.binnacle.api.etcdserverpb.LeaseGrantResponse;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.etcdserverpb.ResponseHeader;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.api.etcdserverpb.TxnResponse;
import io.binnacle.api.etcdserverpb.WatchCreateRequest;
import io.binnacle.api.etcdserverpb.WatchRequest;
import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.api.mvccpb.Event.EventType;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.Status;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The logic shared by locks and elections: one caller's place in a queue of keys under a prefix, each attached to its
 * owner's lease. The owner of the oldest key holds the lock or the leadership. Runs on the caller's event loop.
 */
final class Candidacy {

    private static final long LEASE_SECONDS = 60;
    private static final String RANGE = "etcdserverpb.KV/Range";

    private final InnerCalls calls;
    private final Call call;
    private final ByteString prefix;
    private final Consumer<String> failure;
    /** Cancels the watch; null if there is none. */
    private @Nullable Runnable watch;
    /** Removes the caller's key while it is waiting; null before and after. */
    private @Nullable Runnable withdrawal;

    /** Creates a call's candidacy under {@code name/}. {@code failure} receives any error message and ends the call. */
    Candidacy(InnerCalls calls, Call call, ByteString name, Consumer<String> failure) {
        this.calls = calls;
        this.call = call;
        this.prefix = name.concat(ByteString.copyFromUtf8("/"));
        this.failure = failure;
    }

    /** The prefix of all keys in the queue. */
    ByteString prefix() {
        return prefix;
    }

    /** The queue key for a lease. */
    ByteString key(long lease) {
        // as Go prints a signed number
        String hex = lease < 0 ? "-" + Long.toHexString(-lease) : Long.toHexString(lease);
        return prefix.concat(ByteString.copyFromUtf8(hex));
    }

    /** Continues with the given lease or, for 0, with a new lease that is never renewed. */
    void withLease(long lease, LongConsumer then) {
        if (lease != 0) {
            then.accept(lease);
            return;
        }
        LeaseGrantRequest request =
                LeaseGrantRequest.newBuilder().setTTL(LEASE_SECONDS).build();
        ask(
                "etcdserverpb.Lease/LeaseGrant",
                request,
                LeaseGrantResponse.parser(),
                granted -> then.accept(granted.getID()));
    }

    void txn(TxnRequest request, Consumer<TxnResponse> then) {
        ask("etcdserverpb.KV/Txn", request, TxnResponse.parser(), then);
    }

    /** Performs a linearizable read. */
    void range(RangeRequest request, Consumer<RangeResponse> then) {
        ask(RANGE, request, RangeResponse.parser(), then);
    }

    /** Passes a response on unless the caller has gone. A refusal fails the call. */
    private <T> void ask(String method, Message request, Parser<T> parser, Consumer<T> then) {
        Consumer<Bytes> answered = response -> {
            if (!call.ended()) then.accept(InnerCalls.parse(response, parser));
        };
        calls.unary(call, method, request, answered, why -> failure.accept(why.message()));
    }

    /** A comparison that a key was created at a revision or, for 0, does not exist. */
    static Compare created(ByteString key, long revision) {
        return Compare.newBuilder()
                .setTarget(Compare.CompareTarget.CREATE)
                .setResult(Compare.CompareResult.EQUAL)
                .setKey(key)
                .setCreateRevision(revision)
                .build();
    }

    /** A request for the oldest key in the queue. */
    RangeRequest first() {
        return queue().setSortOrder(RangeRequest.SortOrder.ASCEND).build();
    }

    private RangeRequest.Builder queue() {
        return RangeRequest.newBuilder()
                .setKey(prefix)
                .setRangeEnd(prefix.substring(0, prefix.size() - 1).concat(ByteString.copyFromUtf8("0"))) // '/' + 1
                .setSortTarget(RangeRequest.SortTarget.CREATE)
                .setLimit(1);
    }

    /**
     * Waits until the caller's key, created at the given revision, is the oldest. Finally checks that the same key
     * still exists, since its lease may have ended in the meantime. If it does not, the call ends with {@code lost} and
     * there is nothing to clean up.
     *
     * @param withdraw removes the key, if the caller {@linkplain #leave leaves} before
     */
    void awaitTurn(ByteString key, long created, Runnable withdraw, Consumer<ResponseHeader> then, Status lost) {
        withdrawal = withdraw;
        RangeRequest newestBefore = queue().setSortOrder(RangeRequest.SortOrder.DESCEND)
                .setMaxCreateRevision(created - 1)
                .build();
        range(newestBefore, found -> {
            if (found.getKvsCount() > 0) {
                // A compaction that overtakes the watch may hide the deletion.
                Runnable again = () -> awaitTurn(key, created, withdraw, then, lost);
                ByteString before = found.getKvs(0).getKey();
                long from = found.getHeader().getRevision();
                awaitEvent(EventType.DELETE, before, ByteString.EMPTY, from, (response, pair) -> again.run(), again);
                return;
            }
            range(RangeRequest.newBuilder().setKey(key).build(), own -> {
                withdrawal = null;
                if (own.getKvsCount() > 0 && own.getKvs(0).getCreateRevision() == created) {
                    then.accept(own.getHeader());
                } else {
                    call.finish(lost);
                }
            });
        });
    }

    /** Gives up the wait for a turn, if there is one. */
    void leave() {
        leaveWatch();
        Runnable withdraw = withdrawal;
        withdrawal = null;
        if (withdraw != null) withdraw.run();
    }

    /** Like {@link #watch}, but ends at the first event of a type. */
    void awaitEvent(
            EventType type,
            ByteString key,
            ByteString end,
            long from,
            BiConsumer<WatchResponse, KeyValue> then,
            Runnable compacted) {
        Consumer<WatchResponse> events = response -> {
            for (Event event : response.getEventsList()) {
                if (event.getType() != type) continue;
                leaveWatch();
                then.accept(response, event.getKv());
                return;
            }
        };
        watch(key, end, from, events, compacted);
    }

    /**
     * Starts a watch; only one may be active at a time. Unless {@link #leaveWatch} is called first, it ends with
     * exactly one callback: {@code compacted} if a compaction overtook it and the state must be read again, or
     * the candidacy's failure for any other reason.
     */
    void watch(ByteString key, ByteString end, long from, Consumer<WatchResponse> events, Runnable compacted) {
        var create =
                WatchCreateRequest.newBuilder().setKey(key).setRangeEnd(end).setStartRevision(from);
        WatchRequest request =
                WatchRequest.newBuilder().setCreateRequest(create).build();
        call.releaseRequest(); // the wait is for another client, which may need that memory
        watch = calls.stream(
                call,
                "etcdserverpb.Watch/Watch",
                request,
                message -> {
                    WatchResponse response = InnerCalls.parse(message, WatchResponse.parser());
                    if (response.getCanceled()) {
                        leaveWatch();
                        if (response.getCompactRevision() == 0) {
                            failure.accept(response.getCancelReason());
                        } else if (!call.ended()) {
                            compacted.run();
                        }
                    } else if (!call.ended()) {
                        events.accept(response);
                    }
                },
                status -> failure.accept(status.message()));
    }

    /** Ends the watch, if there is one. */
    void leaveWatch() {
        if (watch != null) watch.run();
        watch = null;
    }
}
