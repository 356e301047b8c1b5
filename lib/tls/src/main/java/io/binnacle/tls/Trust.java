package io.binnacle.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.List;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/** Whose certificates a TLS client accepts. */
public final class Trust {
    private Trust() {}

    /** Accepts what etcd accepts with these CAs, which each handshake reloads. */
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

    /** Accepts any certificate for any name. */
    public static TrustManager[] everybody() {
        return new TrustManager[] {new TrustEverybody()};
    }
}
