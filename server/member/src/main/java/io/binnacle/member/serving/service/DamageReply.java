package io.binnacle.member.serving.service;

import io.binnacle.base.Bytes;
import io.binnacle.base.Code;
import io.binnacle.base.text.GoQuote;
import io.binnacle.member.serving.admission.RefusalStatus;
import io.binnacle.member.state.commands.Identity;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.member.state.health.DamagedPage;
import io.binnacle.mvcc.UnreadableValue;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.Status;
import org.jspecify.annotations.Nullable;

/** Answers a call that needs a damaged page. The member acts on the damage by itself. Thread-safe. */
record DamageReply(Services services, Call call) {

    /** A status travels in a header, and a key can be far longer than clients allow for those. */
    private static final int KEY_BYTES_MAX = 256;

    /** Answers the call, or throws the failure again if it has another cause or the peers would repeat a write. */
    void sendFor(RuntimeException failure) {
        if (!DamagedPage.caused(failure) || !isKnown() || (isApplied() && hasPeers())) throw failure;
        Bytes key = failure instanceof UnreadableValue value ? value.key() : null;
        call.loop().execute(() -> {
            if (!call.ended()) call.finish(status(key));
        });
    }

    /** Whether the member knows of a damaged page. */
    boolean isKnown() {
        return services.member().database().backend().damage() != null;
    }

    /** Runs on the call's event loop. A member with peers sends the client to them. */
    Status status(@Nullable Bytes key) {
        if (hasPeers()) return RefusalStatus.of(Refusal.DAMAGED);
        String needed = key != null && mayRead(key) ? "the value of " + quoted(key) : "data that this request needs";
        return new Status(
                Code.DATA_LOSS,
                "etcdserver: " + (isApplied() ? "the write has taken effect, but " : "")
                        + "a damaged page of the database holds " + needed
                        + ". The member's log lists the keys in that page, and the others are served. Do not restart"
                        + " the member: read out what your last backup lacks, and then restore that backup");
    }

    private boolean hasPeers() {
        return !services.member().membership().isLastVoter(services.member().id());
    }

    private boolean isApplied() {
        return call instanceof UnaryCall unary && unary.applied;
    }

    /** The right to delete a range does not show the names in it. */
    private boolean mayRead(Bytes key) {
        Identity who = services.identities().of(call);
        return who != null && services.member().published().auth().mayRead(who, key, Bytes.EMPTY) == null;
    }

    private static String quoted(Bytes key) {
        String start = GoQuote.quote(
                key.slice(0, Math.min(key.length(), KEY_BYTES_MAX)).toUtf8());
        return key.length() > KEY_BYTES_MAX ? start + "..." : start;
    }
}
