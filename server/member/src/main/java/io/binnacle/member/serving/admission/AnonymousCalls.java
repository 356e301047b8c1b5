package io.binnacle.member.serving.admission;

import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.api.kv.Txn;
import io.binnacle.api.wire.ProtoFields;
import io.binnacle.base.Bytes;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.state.commands.Alarms;
import io.binnacle.member.state.commands.AuthView;
import io.binnacle.member.state.commands.Identity;
import io.binnacle.member.state.commands.Permissions;
import io.binnacle.member.state.commands.Quota;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.rpc.Call;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Rejects proposals from unauthenticated callers early when authentication is required. They would otherwise be written
 * to every member's disk only to be rejected on apply, so the same checks run here in the same order. Runs on the
 * call's event loop.
 */
public final class AnonymousCalls {

    private static final int USER_NAME_FIELD = 1;

    private final LocalMember member;
    private final int maxRequestBytes;
    private final BiConsumer<Call, Runnable> afterBarrier;

    public AnonymousCalls(LocalMember member, int maxRequestBytes, BiConsumer<Call, Runnable> afterBarrier) {
        this.member = member;
        this.maxRequestBytes = maxRequestBytes;
        this.afterBarrier = afterBarrier;
    }

    /** Whether authentication is required and the caller has not authenticated. */
    public boolean isAnonymous(Identity who) {
        return who.authRevision() == 0
                && who.user().isEmpty()
                && member.published().auth().enabled();
    }

    /**
     * Rejects an unauthenticated request or lets it proceed. Decides after a read barrier, since an entry not yet
     * applied here may have disabled authentication.
     */
    public void admit(Call call, Kind kind, Bytes request, Runnable then) {
        Refusal unseen = member.proposals().refusal(kind, request, maxRequestBytes);
        if (unseen != null) {
            call.finish(RefusalStatus.of(unseen));
            return;
        }
        afterBarrier.accept(call, () -> {
            if (call.ended()) return;
            Refusal why = refusal(kind, request);
            if (why == null) {
                then.run();
            } else {
                call.finish(RefusalStatus.of(why));
            }
        });
    }

    /** Why the entry would be rejected on apply; null if it would be executed. */
    private @Nullable Refusal refusal(Kind kind, Bytes request) {
        AuthView auth = member.published().auth();
        if (!auth.enabled()) return null;
        Alarms.Active alarms = member.published().alarms();
        return switch (kind) {
            case PUT -> first(alarms.refusal(true), Refusal.USER_EMPTY);
            case DELETE_RANGE -> first(alarms.refusal(false), Refusal.USER_EMPTY);
            case TXN -> {
                Txn txn = Txn.decode(request);
                yield first(
                        alarms.refusal(Quota.hasPut(txn)),
                        new Permissions(auth, member.published().leases()).txn(Identity.NONE, txn));
            }
            case AUTH_STATUS -> null;
            case AUTH_USER_GET -> // users may look themselves up, and an anonymous caller's name is empty
                ProtoFields.bytes(request, USER_NAME_FIELD).isEmpty() ? Refusal.USER_NOT_FOUND : Refusal.USER_EMPTY;
            default -> auth.mayAdminister(Identity.NONE);
        };
    }

    private static @Nullable Refusal first(@Nullable Refusal refusal, @Nullable Refusal next) {
        return refusal != null ? refusal : next;
    }
}
