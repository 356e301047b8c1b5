package io.binnacle.tls;

import java.net.Socket;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/** Accepts the certificates that etcd accepts. Each handshake rereads the CA file. Thread-safe. */
final class TrustChains extends X509ExtendedTrustManager {
    private final Authorities authorities;

    TrustChains(Authorities authorities) {
        this.authorities = authorities;
    }

    /** Like the JDK's trust managers, this checks the host name only if the connection's parameters ask for it. */
    private static @Nullable String host(SSLParameters parameters, SSLSession handshake) {
        String identification = parameters.getEndpointIdentificationAlgorithm();
        return identification == null || identification.isEmpty() ? null : String.valueOf(handshake.getPeerHost());
    }

    private void check(X509Certificate[] chain, String usage, @Nullable String host) throws CertificateException {
        authorities.reload();
        ChainCheck.Flaw flaw = new ChainCheck(authorities.current(), usage).flaw(List.of(chain), host);
        if (flaw == null) return;
        String text = flaw.text() + (authorities.current().isEmpty() ? " (the CA file holds no PEM certificate)" : "");
        // INVALID_SIGNATURE makes the JDK send the alert bad_certificate, as Go does for every server that it refuses.
        throw new CertificateException(
                text,
                new CertPathValidatorException(
                        text, null, null, -1, CertPathValidatorException.BasicReason.INVALID_SIGNATURE));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        check(chain, ChainCheck.SERVER_USAGE, null);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        SSLSocket secured = (SSLSocket) socket;
        check(chain, ChainCheck.SERVER_USAGE, host(secured.getSSLParameters(), secured.getHandshakeSession()));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        check(chain, ChainCheck.SERVER_USAGE, host(engine.getSSLParameters(), engine.getHandshakeSession()));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        check(chain, ChainCheck.CLIENT_USAGE, null);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        checkClientTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        checkClientTrusted(chain, type);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return authorities.named().toArray(X509Certificate[]::new);
    }
}
