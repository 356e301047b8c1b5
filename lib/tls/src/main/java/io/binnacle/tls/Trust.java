package io.binnacle.tls;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/** Whose certificates a TLS client accepts. */
public final class Trust {
    private Trust() {}

    /** A context that presents the certificate which {@code own} gives at each handshake, or none. */
    public static SSLContext context(@Nullable Supplier<CertifiedKey> own, TrustManager[] trust)
            throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(own == null ? null : new KeyManager[] {new OwnKey(own)}, trust, null);
        return context;
    }

    /**
     * Accepts the chains that etcd accepts with these CAs, which each handshake reloads. The caller must check the host
     * name with {@link HostNames}, unless its connection sets an endpoint identification algorithm.
     */
    public static TrustManager[] of(Authorities authorities) {
        return new TrustManager[] {new TrustChains(authorities)};
    }

    /** Accepts what these authorities signed, and nothing else, by the JDK's rules for the web. */
    public static TrustManager[] only(List<? extends Certificate> authorities)
            throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        for (Certificate authority : authorities) store.setCertificateEntry("ca" + store.size(), authority);
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(store);
        return factory.getTrustManagers();
    }

    /** Accepts any certificate for any name, as {@code --insecure-skip-tls-verify} asks. */
    public static TrustManager[] everybody() {
        return new TrustManager[] {new TrustEverybody()};
    }

    private static final class TrustEverybody extends X509ExtendedTrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
