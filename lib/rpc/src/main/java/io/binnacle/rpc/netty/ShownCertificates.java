package io.binnacle.rpc.netty;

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
 * Stands where a TLS library asks whether it may trust the other end. What is wrong is said in the words of Go's TLS,
 * and to the other end by the alert that Go sends. Safe for all threads.
 */
final class ShownCertificates extends X509ExtendedTrustManager {

    /** What decides. */
    @FunctionalInterface
    interface Judge {
        /**
         * What is wrong with these certificates, the other end's own first; null if nothing is.
         *
         * @param host that was dialled; null for an end that came here
         */
        ChainCheck.@Nullable Flaw flaw(List<X509Certificate> shown, @Nullable String host);
    }

    private final Judge judge;
    private final X509Certificate[] issuers;

    /**
     * Asks this judge.
     *
     * @param issuers the authorities that a server names to its clients
     */
    ShownCertificates(Judge judge, List<X509Certificate> issuers) {
        this.judge = judge;
        this.issuers = issuers.toArray(X509Certificate[]::new);
    }

    /** The other end's certificate is not accepted; carries what it showed, if the log tells of it. */
    static final class Unaccepted extends CertificateException {
        private static final long serialVersionUID = 1L;
        private final transient List<X509Certificate> shown;

        private Unaccepted(String why, List<X509Certificate> shown) {
            super(why);
            this.shown = shown;
        }

        List<X509Certificate> shown() {
            return shown;
        }
    }

    private void decide(X509Certificate[] chain, @Nullable String host) throws CertificateException {
        List<X509Certificate> shown = List.of(chain);
        ChainCheck.Flaw flaw = judge.flaw(shown, host);
        if (flaw == null) return;
        // As in Go's log, certificates that are not genuine are not told of.
        Unaccepted refusal =
                new Unaccepted(flaw.text(), flaw.kind() == ChainCheck.Kind.NOT_ALLOWED ? shown : List.of());
        throw OpenSsl.isAvailable()
                ? new OpenSslCertificateException(flaw.text(), refusal, code(flaw.kind()))
                : refusal;
    }

    /** BoringSSL takes the alert from a number of OpenSSL's; the JDK knows one alert only. */
    private static int code(ChainCheck.Kind kind) {
        return switch (kind) {
            case UNTIMELY -> CertificateVerifier.X509_V_ERR_CERT_HAS_EXPIRED;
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
        return new IllegalStateException("certificates are judged for engines only");
    }
}
