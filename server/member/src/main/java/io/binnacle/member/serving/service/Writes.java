package io.binnacle.member.serving.service;

import io.binnacle.api.kv.DeleteRange;
import io.binnacle.api.kv.Op;
import io.binnacle.api.kv.Put;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.api.kv.Txn;
import io.binnacle.base.Bytes;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.serving.admission.IndexMemory;
import io.binnacle.member.serving.admission.RefusalStatus;
import io.binnacle.member.state.commands.Identity;
import io.binnacle.member.state.commands.Outcome;
import io.binnacle.member.state.commands.Permissions;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.mvcc.MvccView;
import io.binnacle.mvcc.Sort;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.Status;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Proposes a client's write whose turn has come, if there is space, and responds. Runs on the call's event loop. */
final class Writes {

    /** The trailer that explains a refusal, percent-encoded like the status message. */
    private static final String EXPLANATION = "binnacle-explanation";

    /** Bounds the heap of writes that wait for old values from a slow disk. Further ones are proposed at once. */
    private static final long LOADING_BYTES_MAX = 2 << 20;

    private final Services services;
    private final LocalMember member;
    private final LongReads longReads;
    private final AtomicLong loadingBytes = new AtomicLong();

    Writes(Services services, LongReads longReads) {
        this.services = services;
        this.member = services.member();
        this.longReads = longReads;
    }

    /** Rejects the call unless its prefix and the database have space. A full prefix raises no alarm. */
    boolean fits(UnaryCall call, Op write, long costBytes) {
        if (costBytes > 0
                && services.space().mayRefuse()
                && isPermitted(services.identities().of(call), write)) {
            String prefix = services.space().refusal(write);
            if (prefix != null) {
                refuse(call, prefix);
                return false;
            }
        }
        return services.hasRoom(call, costBytes);
    }

    /**
     * Proposes a write, unless the heap could not hold it or its sorts. Old values that it compares or keeps, or whose
     * lease it needs, are brought into memory first, because all later entries would wait while apply reads them.
     */
    void propose(UnaryCall call, Op write, Kind kind, Bytes request, UnaryOperator<Outcome> mapper) {
        Identity who = services.identify(call);
        if (who == null) return;
        if (!longReads.canSort(Sort.pairsHeld(member.published().kv(), write)) && isPermitted(who, write)) {
            Services.refuse(call, Refusal.NO_SORT_MEMORY);
            return;
        }
        Runnable propose = () -> propose(call, who, write, kind, request, mapper);
        boolean mayWait = member.published().kv().backend().isCold() && loadingBytes.get() < LOADING_BYTES_MAX;
        if (!mayWait || !isPermitted(who, write) || !loadsFirst(call, write, request.length(), propose)) propose.run();
    }

    private boolean loadsFirst(UnaryCall call, Op write, int bytes, Runnable then) {
        MvccView view = member.database().hold().kv();
        try {
            boolean waits = longReads.loadsFirst(call, view, write, () -> {
                loadingBytes.addAndGet(-bytes);
                if (!call.ended()) then.run();
            });
            if (waits) loadingBytes.addAndGet(bytes);
            return waits;
        } catch (RuntimeException failed) {
            new DamageReply(services, call).sendFor(failed);
            return true;
        } finally {
            view.release();
        }
    }

    private void propose(
            UnaryCall call, Identity who, Op write, Kind kind, Bytes request, UnaryOperator<Outcome> mapper) {
        IndexMemory memory = services.memory();
        long reserved = memory.mayRefuse(write) && isPermitted(who, write) ? memory.reserve(call, write) : 0;
        if (reserved < 0) return;
        services.propose(call, kind, request, who, outcome -> {
            if (reserved > 0) memory.bytes().give(reserved);
            reply(call, mapper.apply(outcome));
        });
    }

    /** May be called from any thread. */
    private void reply(UnaryCall call, Outcome outcome) {
        if (outcome instanceof Outcome.Done done && done.answer() != null) {
            call.loop().execute(new WriteReply(services, longReads, call, done.answer())::begin);
        } else {
            services.replyOutcome(call, outcome);
        }
    }

    /** A write that apply will deny must neither use up a limit nor learn of one. */
    private boolean isPermitted(@Nullable Identity who, Op write) {
        if (who == null) return false;
        Permissions permissions =
                new Permissions(member.published().auth(), member.published().leases());
        if (write instanceof DeleteRange delete) return permissions.deleteRange(who, delete) == null;
        return (write instanceof Put put ? permissions.put(who, put) : permissions.txn(who, (Txn) write)) == null;
    }

    /** etcd's Go client, which sends its version, knows the error only by its exact text. */
    private void refuse(UnaryCall call, String prefix) {
        member.counts().prefixRefusals.increment();
        String why = prefix.isEmpty() ? "the store waits for a compaction" : "the prefix " + prefix + " is full";
        Status plain = RefusalStatus.of(Refusal.NO_SPACE);
        boolean exact = call.headers().raw("client-api-version") != null;
        String encoded =
                URLEncoder.encode(why, StandardCharsets.UTF_8).replace('+', ' ').replace("%2F", "/");
        call.finish(
                exact ? plain : new Status(plain.code(), plain.message() + ": " + why),
                Metadata.of(EXPLANATION, encoded));
    }
}
