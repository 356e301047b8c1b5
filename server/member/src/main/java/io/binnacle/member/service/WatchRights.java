package io.binnacle.member.service;

import com.google.protobuf.ByteString;
import io.binnacle.api.authpb.User;
import io.binnacle.base.Bytes;
import io.binnacle.member.apply.AuthView;
import io.binnacle.member.apply.Identity;
import io.binnacle.member.apply.Refusal;
import io.binnacle.mvcc.watch.WatchGate;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.Status;
import org.jspecify.annotations.Nullable;

/**
 * What the client of a watch call may watch. A new watcher is judged by the call's token. One that was let in goes on
 * for as long as the user has the right and the password that the token was given for; the token itself may have run
 * out since, as it does when nobody uses it. On the call's loop.
 */
final class WatchRights implements WatchGate {

    private final Services services;
    private final Call call;
    /** Who was let in; null while nobody had to say who they are. */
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

    /** The hash that a token stands for; empty for a certificate, which needs none. */
    private ByteString passwordOf(AuthView auth, Identity who) {
        User user = auth.users().get(who.user());
        return user == null || Identities.tokenOf(call) == null ? ByteString.EMPTY : user.getPassword();
    }

    /** Go's status type has these words, which clients compare. */
    private static String text(Refusal denied) {
        Status status = RefusalStatus.of(denied);
        return "rpc error: code = " + status.code().title() + " desc = " + status.message();
    }
}
