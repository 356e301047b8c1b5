package io.binnacle.rpc.netty;

import io.binnacle.tls.ChainCheck;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslCertificateException;
import io.netty.internal.tcnative.CertificateVerifier;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * The trust manager that verifies the peer's certificates. Failures are reported with Go's TLS error messages, and the
 * peer receives the alert that Go would send. Thread-safe.
 */
final class PeerTrustManager extends X509ExtendedTrustManager {

    /** Decides whether to trust a chain. */
    @FunctionalInterface
    interface Verifier {
        /**
         * Verifies the peer's certificates, given leaf first. Returns the failure, or null if they are valid.
         *
         * @param host the dialled host; null for an incoming connection
         */
        ChainCheck.@Nullable Flaw flaw(List<X509Certificate> presented, @Nullable String host);
    }

    private final Verifier verifier;
    private final X509Certificate[] issuers;

    /**
     * Creates a trust manager that delegates to the given verifier.
     *
     * @param issuers the CAs that a server advertises to its clients
     */
    PeerTrustManager(Verifier verifier, List<X509Certificate> issuers) {
        this.verifier = verifier;
        this.issuers = issuers.toArray(X509Certificate[]::new);
    }

    /** The peer's certificate was rejected. Carries the presented chain if it should be logged. */
    static final class Rejected extends CertificateException {
        private static final long serialVersionUID = 1L;
        private final transient List<X509Certificate> presented;

        private Rejected(String why, List<X509Certificate> presented) {
            super(why);
            this.presented = presented;
        }

        List<X509Certificate> presented() {
            return presented;
        }
    }

    private void decide(X509Certificate[] chain, @Nullable String host) throws CertificateException {
        List<X509Certificate> presented = Peer.parsed(chain);
        ChainCheck.Flaw flaw = verifier.flaw(presented, host);
        if (flaw == null) return;
        // As in Go, certificates that fail verification are not logged.
        Rejected refusal =
                new Rejected(flaw.text(), flaw.kind() == ChainCheck.Kind.NOT_ALLOWED ? presented : List.of());
        throw OpenSsl.isAvailable()
                ? new OpenSslCertificateException(flaw.text(), refusal, code(flaw.kind()))
                : refusal;
    }

    /** BoringSSL derives the alert from an OpenSSL error code; the JDK always sends the same alert. */
    private static int code(ChainCheck.Kind kind) {
        return switch (kind) {
            case EXPIRED -> CertificateVerifier.X509_V_ERR_CERT_HAS_EXPIRED;
            case UNKNOWN_ISSUER -> CertificateVerifier.X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY;
            case NOT_ALLOWED, REJECTED -> CertificateVerifier.X509_V_ERR_CERT_REJECTED;
        };
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return issuers.clone();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        decide(chain, null);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        decide(chain, engine.getPeerHost());
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket) {
        throw noEngine();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) {
        throw noEngine();
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket) {
        throw noEngine();
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) {
        throw noEngine();
    }

    private static IllegalStateException noEngine() {
        return new IllegalStateException("certificate verification requires an SSLEngine");
    }
}
