package io.binnacle.member.serving.admission;

import io.binnacle.member.replication.applyloop.Published;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.state.commands.AuthView;
import io.binnacle.member.state.commands.Identity;
import io.binnacle.member.state.credentials.TokenScheme;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.Metadata;
import io.binnacle.tls.HostNames;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the caller by the token in the call's metadata or else, if enabled, by the client certificate. Runs on the
 * call's event loop.
 */
public final class Identities {

    private static final String BEARER = "Bearer ";
    /** The pace of polling after a failed read barrier. A look reads only memory, so it can be frequent. */
    private static final long LOOK_AGAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
    /** A power of two, since a mask picks the slot. Certificates that share one are only parsed more often. */
    private static final int NAMES_MAX = 256;

    private record Named(X509Certificate certificate, String name) {}

    private final LocalMember member;
    private final TokenScheme scheme;
    private final boolean certificatesName;
    /**
     * Saves parsing a connection's certificate for each call. The loops share it without a lock, since an entry is
     * immutable and a lost one is only parsed again.
     */
    private final @Nullable Named[] names = new Named[NAMES_MAX];

    /**
     * Identifies the callers of a member.
     *
     * @param certificatesName whether a verified client certificate identifies a user
     */
    public Identities(LocalMember member, TokenScheme scheme, boolean certificatesName) {
        this.member = member;
        this.scheme = scheme;
        this.certificatesName = certificatesName;
    }

    public TokenScheme scheme() {
        return scheme;
    }

    /**
     * The caller's identity; null if the token is invalid. While authentication is disabled, a token is ignored but a
     * certificate still names the caller, as in etcd. So a write that {@code auth enable} overtakes has its user.
     */
    public @Nullable Identity of(Call call) {
        boolean named = certificatesName || member.published().auth().enabled();
        return named ? of(call.headers(), call.peerCertificates()) : Identity.NONE;
    }

    /** The same for a request with these headers and this chain of certificates. */
    public @Nullable Identity of(Metadata headers, List<X509Certificate> chain) {
        AuthView auth = member.published().auth();
        String token = auth.enabled() ? tokenOf(headers) : null;
        if (token != null) return of(token);
        boolean named = certificatesName && !chain.isEmpty() && headers.get("grpcgateway-accept") == null;
        return named ? new Identity(commonName(chain.getFirst()), auth.revision()) : Identity.NONE;
    }

    @SuppressWarnings("ReferenceEquality") // equals compares the encodings
    private String commonName(X509Certificate certificate) {
        int slot = System.identityHashCode(certificate) & (NAMES_MAX - 1);
        Named known = names[slot];
        if (known == null || known.certificate() != certificate) {
            known = new Named(certificate, HostNames.commonName(certificate));
            names[slot] = known;
        }
        return known.name();
    }

    /** The identity for a token, which may be null if there is none. Returns null if the token is invalid. */
    public @Nullable Identity of(@Nullable String token) {
        AuthView auth = member.published().auth();
        if (!auth.enabled() || token == null) return Identity.NONE;
        return scheme.identify(
                token, auth, member.clock().nanoTime(), member.clock().wallMillis());
    }

    /** The token in a call's metadata; null if there is none. */
    public static @Nullable String tokenOf(Call call) {
        return tokenOf(call.headers());
    }

    private static @Nullable String tokenOf(Metadata headers) {
        String token = headers.get("token");
        if (token == null) token = headers.get("authorization");
        return token != null && token.startsWith(BEARER) ? token.substring(BEARER.length()) : token;
    }

    /**
     * Runs the callback once this member can validate the call's token, which may come from an entry that other members
     * have applied but this one has not. Almost always immediate; waits at most the request timeout.
     * A token from before a restore can name an entry that is far ahead. A read barrier shows that there is none, so
     * the client is told to log in again before its deadline.
     */
    public void whenKnown(Call call, Runnable then) {
        if (isKnown(call)) {
            then.run();
        } else {
            await(call, () -> {
                if (!call.ended()) then.run();
            });
        }
    }

    /** The wait of {@link #whenKnown}. For a stream, the callback also runs if it has ended meanwhile. */
    public void await(Call call, Runnable then) {
        long giveUpNanos = call.loop().nanoTime() + member.setup().timing().requestTimeoutNanos();
        BarrierWait.begin(
                member.raft(),
                call,
                why -> call.loop().execute(why == null ? then : () -> lookAgain(call, giveUpNanos, then)));
    }

    /** Whether this member can validate the call's token now. */
    public boolean isKnown(Call call) {
        Published now = member.published();
        if (!now.auth().enabled()) return true;
        String token = tokenOf(call);
        return token == null || Long.compareUnsigned(scheme.waitsFor(token), now.appliedIndex()) <= 0;
    }

    private void lookAgain(Call call, long giveUpNanos, Runnable then) {
        call.loop()
                .schedule(
                        () -> {
                            if (call.ended() || isKnown(call) || call.loop().nanoTime() - giveUpNanos >= 0) {
                                then.run();
                            } else {
                                lookAgain(call, giveUpNanos, then);
                            }
                        },
                        LOOK_AGAIN_NANOS);
    }
}
