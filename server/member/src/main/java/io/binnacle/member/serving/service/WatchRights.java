package io.binnacle.member.serving.service;

import com.google.protobuf.ByteString;
import io.binnacle.api.authpb.User;
import io.binnacle.base.Bytes;
import io.binnacle.member.serving.admission.Identities;
import io.binnacle.member.serving.admission.RefusalStatus;
import io.binnacle.member.state.commands.AuthView;
import io.binnacle.member.state.commands.Identity;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.mvcc.watch.WatchGate;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.Status;
import org.jspecify.annotations.Nullable;

/**
 * Checks permissions for a watch call. A new watcher is authorized by the call's token. Once admitted, it continues as
 * long as the user keeps the permission and the password the token was issued for, even if the token has expired, as
 * idle tokens do. Runs on the call's event loop.
 */
final class WatchRights implements WatchGate {

    private final Services services;
    private final Call call;
    /** The admitted user; null until authentication has been required. */
    private @Nullable Identity known;

    private ByteString password = ByteString.EMPTY;

    WatchRights(Services services, Call call) {
        this.services = services;
        this.call = call;
    }

    @Override
    public @Nullable String refusal(Bytes key, Bytes rangeEnd) {
        AuthView auth = services.member().published().auth();
        if (!auth.enabled()) return null;
        Identity who = services.identities().of(call);
        if (who == null) return text(Refusal.INVALID_AUTH_TOKEN);
        Refusal denied = auth.mayRead(who, key, rangeEnd);
        if (denied != null) return text(denied);
        known = who;
        password = passwordOf(auth, who);
        return null;
    }

    @Override
    public @Nullable String withdrawal(Bytes key, Bytes rangeEnd) {
        AuthView auth = services.member().published().auth();
        if (!auth.enabled()) return null;
        Identity who = known;
        boolean mayRead = who == null
                ? refusal(key, rangeEnd) == null
                : password.equals(passwordOf(auth, who))
                        && auth.mayRead(new Identity(who.user(), auth.revision()), key, rangeEnd) == null;
        return mayRead ? null : text(Refusal.PERMISSION_DENIED);
    }

    /** The password hash behind the token; empty for certificate authentication, which needs no password. */
    private ByteString passwordOf(AuthView auth, Identity who) {
        User user = auth.users().get(who.user());
        return user == null || Identities.tokenOf(call) == null ? ByteString.EMPTY : user.getPassword();
    }

    /** Formats the error like Go's status type, since clients match on the text. */
    private static String text(Refusal denied) {
        Status status = RefusalStatus.of(denied);
        return "rpc error: code = " + status.code().title() + " desc = " + status.message();
    }
}
