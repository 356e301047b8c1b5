package io.binnacle.rpc.netty;

import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Chooses BoringSSL or the JDK for each connection of one endpoint. Unlike etcd, BoringSSL refuses keys on P-521 and
 * Ed25519, and a key usage without digitalSignature. The choice precedes the handshake, so it rests on hints.
 *
 * <ol>
 *   <li>If our own certificate or a trusted CA is of that kind, everybody gets the JDK.
 *   <li>A host whose handshake fails as it would with such a certificate gets the JDK on trial.
 *   <li>If it then shows such a certificate, it keeps the JDK. No host changes what another gets.
 * </ol>
 *
 * <p>Thread-safe.
 */
final class TlsLibraries {

    private static final int CURVE_BITS_MAX = 384;
    private static final int DIGITAL_SIGNATURE = 0;
    private static final int HOSTS_MAX = 1024;
    /** Longer than gRPC's longest pause between two attempts. */
    private static final long TRIAL_NANOS = TimeUnit.MINUTES.toNanos(3);
    /** Parts of BoringSSL's errors. A side that is not offered its kind of key sends an alert, or no certificate. */
    private static final List<String> SYMPTOMS = List.of(
            "key_usage_bit_incorrect",
            "alert_handshake_failure",
            "alert_internal_error",
            "peer_did_not_return_a_certificate",
            "bad_ecc_cert");

    // Both are guarded by this, and have the oldest host first.
    private final SequencedMap<String, Long> trialsSinceNanos = new LinkedHashMap<>();
    private final SequencedSet<String> needJdk = new LinkedHashSet<>();

    /** Whether a chain and these CAs give no hint. A CA with an unusual key has probably issued more of them. */
    static boolean suitBoringSsl(List<X509Certificate> chain, List<X509Certificate> authorities) {
        return (chain.isEmpty() || maySign(chain.getFirst()))
                && Stream.concat(chain.stream(), authorities.stream()).allMatch(TlsLibraries::hasUsualKey);
    }

    private static boolean hasUsualKey(X509Certificate certificate) {
        return switch (certificate.getPublicKey()) {
            case ECPublicKey curve -> curve.getParams().getOrder().bitLength() <= CURVE_BITS_MAX;
            case RSAPublicKey unused -> true;
            default -> false;
        };
    }

    private static boolean maySign(X509Certificate leaf) {
        boolean[] usages = leaf.getKeyUsage();
        return usages == null || usages[DIGITAL_SIGNATURE];
    }

    /** The library for the next connection with a host, unless our own files call for the JDK. */
    synchronized SslProvider choose(String host) {
        Long since = trialsSinceNanos.get(host);
        boolean onTrial = since != null && System.nanoTime() - since < TRIAL_NANOS;
        return onTrial || needJdk.contains(host) || !OpenSsl.isAvailable() ? SslProvider.JDK : SslProvider.OPENSSL;
    }

    /** Has a new handler report the certificate with which it completes its handshake, and returns it. */
    SslHandler observed(String host, SslHandler handler) {
        if (handler.engine() instanceof ReferenceCountedOpenSslEngine) return handler;
        handler.handshakeFuture().addListener(handshake -> {
            if (handshake.isSuccess()) verified(host, Peer.chain(handler));
        });
        return handler;
    }

    private synchronized void verified(String host, List<X509Certificate> chain) {
        if (suitBoringSsl(chain, List.of())) return;
        needJdk.addLast(host);
        if (needJdk.size() > HOSTS_MAX) needJdk.removeFirst();
    }

    /** Notes a failed handshake, and returns whether the other library might complete it. */
    synchronized boolean failed(String host, SslHandler handler, Throwable failure) {
        if (!(handler.engine() instanceof ReferenceCountedOpenSslEngine)) {
            trialsSinceNanos.remove(host);
            return false;
        }
        String said = String.valueOf(failure.getMessage()).toLowerCase(Locale.ROOT);
        if (SYMPTOMS.stream().noneMatch(said::contains)) return false;
        trialsSinceNanos.putLast(host, System.nanoTime());
        if (trialsSinceNanos.size() > HOSTS_MAX) trialsSinceNanos.pollFirstEntry();
        return true;
    }
}
