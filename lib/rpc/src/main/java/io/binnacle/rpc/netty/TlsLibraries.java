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
 * Chooses BoringSSL or the JDK for each connection of one endpoint. Unlike etcd, BoringSSL refuses a certificate whose
 * key usage lacks digitalSignature, and it cannot be configured otherwise.
 *
 * <p>The choice precedes the handshake, so the other side's certificate is not yet known. Mostly our own tells. Failing
 * that, a host whose handshake fails in a way that the JDK may avoid gets the JDK for its next attempts. Once such a
 * certificate has been verified, everybody does. Thread-safe.
 */
final class TlsLibraries {

    private static final int CURVE_BITS_MAX = 384;
    private static final int DIGITAL_SIGNATURE = 0;
    private static final int HOSTS_MAX = 1024;
    /** Longer than gRPC's longest pause between two attempts. */
    private static final long TRIAL_NANOS = TimeUnit.MINUTES.toNanos(3);
    /** Parts of BoringSSL's errors. The last two come from dialling a server on P-521 with TLS 1.2. */
    private static final List<String> SYMPTOMS =
            List.of("key_usage_bit_incorrect", "alert_handshake_failure", "bad_ecc_cert");

    private final boolean verifies;
    private final SequencedMap<String, Long> trialsSinceNanos = new LinkedHashMap<>(); // guarded by this
    private volatile boolean jdkNeeded;

    /** {@code verifies} tells whether the other side presents a certificate. */
    TlsLibraries(boolean verifies) {
        this.verifies = verifies;
    }

    /** Whether BoringSSL can present this certificate as ours. */
    static boolean canPresent(X509Certificate leaf) {
        return maySign(leaf)
                && switch (leaf.getPublicKey()) {
                    case ECPublicKey curve -> curve.getParams().getOrder().bitLength() <= CURVE_BITS_MAX;
                    case RSAPublicKey unused -> true;
                    default -> false;
                };
    }

    private static boolean maySign(X509Certificate leaf) {
        boolean[] usages = leaf.getKeyUsage();
        return usages == null || usages[DIGITAL_SIGNATURE];
    }

    /** The library for the next connection with a host, unless our own certificate calls for the JDK. */
    synchronized SslProvider choose(String host) {
        Long since = trialsSinceNanos.get(host);
        boolean onTrial = since != null && System.nanoTime() - since < TRIAL_NANOS;
        boolean usable = OpenSsl.isAvailable() && (!verifies || canSetSchemes());
        return jdkNeeded || onTrial || !usable ? SslProvider.JDK : SslProvider.OPENSSL;
    }

    /** That class is compiled for Java 25. */
    private static boolean canSetSchemes() {
        return Runtime.version().feature() >= 25 && HandshakeSignatures.areSettable();
    }

    /** Lets a new handler accept every kind of key, and returns it. */
    SslHandler prepared(SslHandler handler) {
        if (verifies && handler.engine() instanceof ReferenceCountedOpenSslEngine engine)
            HandshakeSignatures.set(engine);
        return handler;
    }

    /** Notes a certificate that has passed verification. */
    void verified(X509Certificate leaf) {
        if (!maySign(leaf)) jdkNeeded = true;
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
