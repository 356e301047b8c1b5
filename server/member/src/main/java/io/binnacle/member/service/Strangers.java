package io.binnacle.member.service;

import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.api.kv.Txn;
import io.binnacle.api.wire.ProtoFields;
import io.binnacle.base.Bytes;
import io.binnacle.member.apply.Alarms;
import io.binnacle.member.apply.AuthView;
import io.binnacle.member.apply.Identity;
import io.binnacle.member.apply.Permissions;
import io.binnacle.member.apply.Quota;
import io.binnacle.member.apply.Refusal;
import io.binnacle.member.consensus.LocalMember;
import io.binnacle.rpc.Call;
import org.jspecify.annotations.Nullable;

/**
 * Requests for the log by callers who show no login where one is needed. They would be refused where their entry is
 * applied, on all members and after it was written to all disks; so they are refused here, for the same reasons in the
 * same order. On the call's loop.
 */
final class Strangers {

    private static final int USER_NAME_FIELD = 1;

    private final LocalMember member;

    Strangers(LocalMember member) {
        this.member = member;
    }

    /** Whether a caller has to show a login and has not. */
    boolean isOne(Identity who) {
        return who.authRevision() == 0
                && who.user().isEmpty()
                && member.published().auth().enabled();
    }

    /**
     * Refuses a stranger's request, or goes on: users may have been switched off by a change that this member has not
     * applied yet.
     */
    void judge(Services services, Call call, Kind kind, Bytes request, Runnable then) {
        Refusal unseen = member.proposals().refusal(kind, request, services.maxRequestBytes());
        if (unseen != null) {
            Services.refuse(call, unseen);
            return;
        }
        services.afterBarrier(call, () -> {
            if (call.ended()) return;
            Refusal why = refusal(kind, request);
            if (why == null) {
                then.run();
            } else {
                Services.refuse(call, why);
            }
        });
    }

    /** What the entry would be refused for; null if it would be carried out. */
    private @Nullable Refusal refusal(Kind kind, Bytes request) {
        AuthView auth = member.published().auth();
        if (!auth.enabled()) return null;
        Alarms.Active alarms = member.alarms().active();
        return switch (kind) {
            case PUT -> first(alarms.refusal(true), Refusal.USER_EMPTY);
            case DELETE_RANGE -> first(alarms.refusal(false), Refusal.USER_EMPTY);
            case TXN -> {
                Txn txn = Txn.decode(request);
                yield first(
                        alarms.refusal(Quota.hasPut(txn)),
                        new Permissions(auth, member.leases()).txn(Identity.NONE, txn));
            }
            case AUTH_STATUS -> null;
            case AUTH_USER_GET -> // everybody may ask for oneself, and nobody's name is empty
                ProtoFields.bytes(request, USER_NAME_FIELD).isEmpty() ? Refusal.USER_NOT_FOUND : Refusal.USER_EMPTY;
            default -> auth.mayAdminister(Identity.NONE);
        };
    }

    private static @Nullable Refusal first(@Nullable Refusal refusal, @Nullable Refusal next) {
        return refusal != null ? refusal : next;
    }
}
