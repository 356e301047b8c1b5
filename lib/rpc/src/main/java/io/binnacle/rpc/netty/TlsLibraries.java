package io.binnacle.rpc.netty;

import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;

/**
 * Chooses BoringSSL or the JDK for each connection of one endpoint. Unlike etcd, BoringSSL refuses P-521 and Ed25519
 * keys, and certificates whose key usage lacks digitalSignature, and it cannot be configured otherwise.
 *
 * <p>The choice precedes the handshake, so the other side's certificate is not yet known. Mostly our own files tell.
 * Failing that, a host whose handshake fails in a way that such a certificate would explain gets the JDK for its next
 * attempts. Once such a certificate has been verified, everybody does. Thread-safe.
 */
final class TlsLibraries {

    private static final int CURVE_BITS_MAX = 384;
    private static final int DIGITAL_SIGNATURE = 0;
    private static final int HOSTS_MAX = 1024;
    /** Longer than gRPC's longest pause between two attempts. */
    private static final long TRIAL_NANOS = TimeUnit.MINUTES.toNanos(3);
    /** Parts of BoringSSL's errors. Whoever cannot sign as we ask sends no certificate, or gives up with an alert. */
    private static final List<String> SYMPTOMS = List.of(
            "key_usage_bit_incorrect",
            "peer_did_not_return_a_certificate",
            "alert_handshake_failure",
            "alert_internal_error",
            "wrong_signature_type",
            "bad_ecc_cert");

    private final SequencedMap<String, Long> trialsSinceNanos = new LinkedHashMap<>(); // guarded by this
    private volatile boolean uncommonSeen;

    /** Whether BoringSSL takes this certificate, as ours or as the other side's. */
    static boolean isCommon(X509Certificate leaf) {
        boolean[] usages = leaf.getKeyUsage();
        return hasCommonKey(leaf) && (usages == null || usages[DIGITAL_SIGNATURE]);
    }

    /** Whether BoringSSL verifies handshakes with this kind of key. */
    static boolean hasCommonKey(X509Certificate certificate) {
        return switch (certificate.getPublicKey()) {
            case ECPublicKey curve -> curve.getParams().getOrder().bitLength() <= CURVE_BITS_MAX;
            case RSAPublicKey _ -> true;
            default -> false;
        };
    }

    /** The library for the next connection with a host, unless our own files call for the JDK. */
    synchronized SslProvider choose(String host) {
        Long since = trialsSinceNanos.get(host);
        boolean onTrial = since != null && System.nanoTime() - since < TRIAL_NANOS;
        return uncommonSeen || onTrial || !OpenSsl.isAvailable() ? SslProvider.JDK : SslProvider.OPENSSL;
    }

    /** Notes a certificate that has passed verification. */
    void verified(X509Certificate leaf) {
        if (!isCommon(leaf)) uncommonSeen = true;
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
