package io.binnacle.member.serving.service;

import io.binnacle.api.etcdserverpb.CompactionRequest;
import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.api.kv.Compaction;
import io.binnacle.api.kv.DeleteRange;
import io.binnacle.api.kv.Op;
import io.binnacle.api.kv.Put;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.api.kv.Range;
import io.binnacle.api.kv.Txn;
import io.binnacle.api.wire.StrictWalk;
import io.binnacle.base.Bytes;
import io.binnacle.base.HeapShares;
import io.binnacle.io.Offload;
import io.binnacle.member.replication.applyloop.Published;
import io.binnacle.member.serving.admission.WriteAdmission;
import io.binnacle.member.state.commands.AuthView;
import io.binnacle.member.state.commands.Identity;
import io.binnacle.member.state.commands.KvRefusals;
import io.binnacle.member.state.commands.Permissions;
import io.binnacle.member.state.commands.Quota;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.mvcc.KvExecutor;
import io.binnacle.mvcc.KvRefusal;
import io.binnacle.mvcc.Outcome;
import io.binnacle.mvcc.RequestCheck;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.CallKind;
import io.binnacle.rpc.CallReceiver;
import io.binnacle.rpc.RpcMethod;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * etcd's KV service. Checks run in etcd's order: quota, arguments, caller identity, size. Anything that depends on
 * replicated state is checked again when the entry is applied.
 */
public final class KvService {

    private static final String NAME = "etcdserverpb.KV";
    private static final StrictWalk RANGE = StrictWalk.of(RangeRequest.class);
    private static final StrictWalk PUT = StrictWalk.of(PutRequest.class);
    private static final StrictWalk DELETE_RANGE = StrictWalk.of(DeleteRangeRequest.class);
    private static final StrictWalk TXN = StrictWalk.of(TxnRequest.class);
    private static final StrictWalk COMPACTION = StrictWalk.of(CompactionRequest.class);

    /** Reading this many keys blocks an event loop for about a millisecond. */
    public static final int LOOP_KEYS_MAX = 10_000;

    /** A read of more keys is a list, and gives way to other requests. */
    static final int PROMPT_KEYS_MAX = 16;

    /** A read up to this size passes its connection's backlog. Most of Kubernetes' objects are smaller. */
    private static final int PROMPT_BYTES_MAX = 64 << 10;

    private final Services services;
    private final LongReads longReads;
    private final WriteAdmission admission;
    private final Writes writes;

    /** Creates the service for a member. Reads of more than {@code loopKeysMax} keys run off the event loops. */
    public KvService(Services services, Offload offload, int loopKeysMax) {
        this(services, new LongReads(services, offload, loopKeysMax, HeapShares.PROCESS.sortBytes()));
    }

    KvService(Services services, LongReads longReads) {
        this.services = services;
        this.longReads = longReads;
        this.admission = new WriteAdmission(services.member(), services.space());
        this.writes = new Writes(services, longReads);
    }

    public List<RpcMethod> methods() {
        return List.of(
                new RpcMethod(
                        NAME,
                        "Range",
                        CallKind.UNARY,
                        call -> services.unary(
                                call, RANGE, message -> Range.decode(message).serializable(), this::range)),
                new RpcMethod(NAME, "RangeStream", CallKind.SERVER_STREAM, this::rangeStream),
                write("Put", PUT, this::put),
                write("DeleteRange", DELETE_RANGE, this::deleteRange),
                write("Txn", TXN, this::txn),
                new RpcMethod(
                        NAME, "Compact", CallKind.UNARY, call -> services.unary(call, COMPACTION, this::compact)));
    }

    private RpcMethod write(String name, StrictWalk walk, Services.Unary handler) {
        return new RpcMethod(NAME, name, CallKind.UNARY, call -> services.unary(call, walk, handler));
    }

    private void range(UnaryCall call, Bytes message) {
        Range request = Range.decode(message);
        if (refused(call, RequestCheck.range(request))) return;
        call.reads(UnaryCall.Reading.RANGE);
        call.trace().begins("RANGE", message);
        read(call, request, request.serializable());
    }

    /** Takes a range, or a transaction that writes nothing. */
    private void read(UnaryCall call, Op request, boolean serializable) {
        if (serializable) {
            readInTurn(call, request);
        } else {
            services.afterBarrier(call, () -> readInTurn(call, request));
        }
    }

    private void readInTurn(UnaryCall call, Op request) {
        long keys = KvExecutor.keysToVisit(services.member().published().kv(), request);
        Runnable inTurn = () -> { // only then is it known what the earlier reads have queued
            if (isPrompt(call, request, keys)) {
                readNow(call, request, false);
            } else {
                call.loop().giveWay(() -> readNow(call, request, false));
            }
        };
        call.loop().inSlice(inTurn);
    }

    /** A burst of gets of large values is as long as a list. A small one passes it, as a proxy's clients need. */
    private boolean isPrompt(Call call, Op read, long keys) {
        return keys <= PROMPT_KEYS_MAX
                && (!call.loop().hasBacklog()
                        || KvExecutor.valueBytes(services.member().published().kv(), read, PROMPT_KEYS_MAX)
                                <= PROMPT_BYTES_MAX);
    }

    /** {@code loaded} says that the read has already waited for the disk once. */
    private void readNow(UnaryCall call, Op request, boolean loaded) {
        if (call.ended() || !services.isSound(call)) return;
        Identity who = services.identify(call);
        if (who == null) return;
        Published now = services.member().database().hold();
        try {
            if (Services.refused(call, denial(now.auth(), who, request))) return;
            if (!loaded && longReads.loadsFirst(call, now.kv(), request, () -> readNow(call, request, true))) return;
            long began = call.loop().nanoTime();
            long keys = KvExecutor.keysToVisit(now.kv(), request);
            longReads.answer(
                    call,
                    now.kv(),
                    request,
                    keys,
                    wanted -> KvExecutor.read(now.kv(), request, wanted),
                    outcome -> reply(call, request, keys, outcome, began));
        } catch (RuntimeException failed) {
            new DamageReply(services, call).sendFor(failed);
        } finally {
            now.kv().release();
        }
    }

    private @Nullable Refusal denial(AuthView auth, Identity who, Op request) {
        if (request instanceof Range range) return auth.mayRead(who, range.key(), range.rangeEnd());
        Refusal denied = new Permissions(auth, services.member().published().leases()).txn(who, (Txn) request);
        return denied == null && auth.isOutdated(who) ? Refusal.AUTH_OLD_REVISION : denied; // even if it touches no key
    }

    private void reply(UnaryCall call, Op request, long keys, Outcome outcome, long began) {
        long nanos = call.loop().nanoTime() - began;
        boolean done = outcome instanceof Outcome.Done;
        Runnable sent = () -> {
            if (!(request instanceof Range range)) return;
            services.counted(done, nanos);
            services.traffic().read(call, range, keys, call.responseBytes());
        };
        new ReadReply(services, call, () -> readNow(call, request, false), sent).send(outcome);
    }

    private CallReceiver rangeStream(Call call) {
        return new RangeStreamCall(services, call, longReads);
    }

    private void put(UnaryCall call, Bytes message) {
        Put request = Put.decode(message);
        long cost = Quota.costOf(request);
        admission.admit(call, request, cost, () -> {
            if (!writes.fits(call, request, cost) || refused(call, RequestCheck.put(request))) return;
            log(call, Kind.PUT, request);
        });
    }

    private void deleteRange(UnaryCall call, Bytes message) {
        DeleteRange request = DeleteRange.decode(message);
        if (refused(call, RequestCheck.deleteRange(request))) return;
        admission.admit(call, request, 0, () -> log(call, Kind.DELETE_RANGE, request));
    }

    private void txn(UnaryCall call, Bytes message) {
        Txn request = Txn.decode(message);
        if (!RequestCheck.readOnly(request)) {
            long cost = Quota.costOf(request);
            admission.admit(call, request, cost, () -> writeTxn(call, request, cost));
            return;
        }
        if (refused(call, RequestCheck.txn(request, services.maxTxnOps()))) return;
        call.reads(UnaryCall.Reading.TXN);
        call.trace().begins("TXN", message);
        services.member()
                .counts()
                .store
                .ended(request.compares().size() + request.success().size(), 0, 0, 0);
        read(call, request, RequestCheck.serializable(request));
    }

    private void writeTxn(UnaryCall call, Txn request, long cost) {
        if (!writes.fits(call, request, cost) || refused(call, RequestCheck.txn(request, services.maxTxnOps()))) return;
        if (TxnGuard.isNeeded(services.member().membership().clusterVersion(), request)) {
            logGuarded(call, request);
        } else {
            log(call, Kind.TXN, request);
        }
    }

    private void compact(UnaryCall call, Bytes message) {
        Compaction request = Compaction.decode(message);
        Identity who = services.administers(call) ? services.identify(call) : null;
        if (who != null) services.propose(call, Kind.COMPACTION, call.loggable(request::encoded), who);
    }

    private static boolean refused(Call call, @Nullable KvRefusal why) {
        return why != null && Services.refused(call, KvRefusals.of(why));
    }

    /** Proposes the request's original bytes, or a re-encoding if some member would decode them differently. */
    private void log(UnaryCall call, Kind kind, Op write) {
        writes.propose(call, write, kind, call.loggable(write::encoded), UnaryOperator.identity());
    }

    private void logGuarded(UnaryCall call, Txn request) {
        Bytes guarded = TxnGuard.guarded(call.loggable(request::encoded), request);
        writes.propose(call, request, Kind.TXN, guarded, outcome -> TxnGuard.unguarded(outcome, request));
    }
}
