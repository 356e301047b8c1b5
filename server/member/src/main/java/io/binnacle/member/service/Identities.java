package io.binnacle.member.service;

import io.binnacle.base.pem.HostNames;
import io.binnacle.member.apply.AuthView;
import io.binnacle.member.apply.Identity;
import io.binnacle.member.consensus.LocalMember;
import io.binnacle.member.consensus.Published;
import io.binnacle.rpc.Call;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Who makes a call: by the token in its metadata, else, where that is switched on, by the client's certificate. On the
 * call's loop.
 */
public final class Identities {

    private static final String BEARER = "Bearer ";
    private static final long LOOK_AGAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private final LocalMember member;
    private final TokenScheme scheme;
    private final boolean certificatesName;

    /**
     * Identities for a member.
     *
     * @param certificatesName whether a verified client certificate names a user
     */
    public Identities(LocalMember member, TokenScheme scheme, boolean certificatesName) {
        this.member = member;
        this.scheme = scheme;
        this.certificatesName = certificatesName;
    }

    TokenScheme scheme() {
        return scheme;
    }

    /** Who asks; null for a token that is not valid. While authentication is off everybody is nobody. */
    @Nullable
    Identity of(Call call) {
        AuthView auth = member.published().auth();
        if (!auth.enabled()) return Identity.NONE;
        String token = tokenOf(call);
        if (token != null) return of(token);
        List<X509Certificate> chain = certificatesName ? call.peerCertificates() : List.of();
        boolean named = !chain.isEmpty() && call.headers().get("grpcgateway-accept") == null;
        return named ? new Identity(HostNames.commonName(chain.getFirst()), auth.revision()) : Identity.NONE;
    }

    /** Who shows a token, null for none; null if it is not valid. */
    @Nullable
    Identity of(@Nullable String token) {
        AuthView auth = member.published().auth();
        if (!auth.enabled() || token == null) return Identity.NONE;
        return scheme.identify(
                token, auth, member.clock().nanoTime(), member.clock().wallMillis());
    }

    /** The token in a call's metadata; null without one. */
    static @Nullable String tokenOf(Call call) {
        String token = call.headers().get("token");
        if (token == null) token = call.headers().get("authorization");
        return token != null && token.startsWith(BEARER) ? token.substring(BEARER.length()) : token;
    }

    /**
     * Goes on as soon as this member can judge the call's token: it may have been made by an entry that other members
     * have applied and this one not yet. At once in nearly all cases; at the latest after the request timeout.
     */
    void whenKnown(Call call, Runnable then) {
        if (isKnown(call)) {
            then.run();
        } else {
            lookAgain(call, call.loop().nanoTime() + member.setup().requestTimeoutNanos(), then);
        }
    }

    private boolean isKnown(Call call) {
        Published now = member.published();
        if (!now.auth().enabled()) return true;
        String token = tokenOf(call);
        return token == null || Long.compareUnsigned(scheme.waitsFor(token), now.appliedIndex()) <= 0;
    }

    private void lookAgain(Call call, long giveUpNanos, Runnable then) {
        call.loop()
                .schedule(
                        () -> {
                            if (call.ended()) return;
                            if (isKnown(call) || call.loop().nanoTime() - giveUpNanos >= 0) {
                                then.run();
                            } else {
                                lookAgain(call, giveUpNanos, then);
                            }
                        },
                        LOOK_AGAIN_NANOS);
    }
}
