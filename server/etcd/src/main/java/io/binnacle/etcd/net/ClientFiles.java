package io.binnacle.etcd.net;

import io.binnacle.base.Bytes;
import io.binnacle.base.pem.OwnKey;
import io.binnacle.base.pem.PemFile;
import io.binnacle.base.pem.RotatingKey;
import io.binnacle.rpc.TlsDialSettings;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * TLS files for connecting to another etcd's client port.
 *
 * @param certificate PEM file of the certificate to present; empty for none
 * @param key PEM file of its private key
 * @param authorities PEM file of the trusted CAs; empty for the system CAs
 * @param unchecked whether to accept any server certificate
 */
public record ClientFiles(String certificate, String key, String authorities, boolean unchecked) {

    private static final Logger LOG = LoggerFactory.getLogger(ClientFiles.class);

    /** Creates an SSL context that rereads the certificate and key at each handshake. */
    public SSLContext context() throws IOException, GeneralSecurityException {
        return context(_ -> {});
    }

    /** Like {@link #context()}, but only ever presents certificates that pass the rule. */
    public SSLContext context(RotatingKey.Rule rule) throws IOException, GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        TrustManager @Nullable [] trust = null; // system default
        if (unchecked) {
            trust = InsecureTrustManagerFactory.INSTANCE.getTrustManagers();
        } else if (!authorities.isEmpty()) {
            trust = trusted();
        }
        context.init(certificate.isEmpty() ? null : keys(rule), trust, null);
        return context;
    }

    /** Returns the equivalent TLS settings for HTTP connections. */
    public TlsDialSettings dialSettings() throws IOException, GeneralSecurityException {
        return new TlsDialSettings(
                certificate.isEmpty() ? null : Path.of(certificate),
                certificate.isEmpty() ? null : Path.of(key),
                authorities.isEmpty() ? List.of() : certificates(authorities),
                unchecked,
                "",
                List.of(),
                List.of(),
                List.of(),
                List.of("TLSv1.2", "TLSv1.3"));
    }

    /** Reads the certificates from a PEM file. */
    public static List<X509Certificate> certificates(String file) throws IOException, GeneralSecurityException {
        return PemFile.certificates(Bytes.of(Files.readAllBytes(Path.of(file))));
    }

    private KeyManager[] keys(RotatingKey.Rule rule) throws IOException, GeneralSecurityException {
        RotatingKey own = new RotatingKey(
                Path.of(certificate),
                Path.of(key),
                rule,
                reason -> LOG.atWarn()
                        .addKeyValue("cert-file", certificate)
                        .addKeyValue("error", reason)
                        .log(RotatingKey.WARNING));
        return new KeyManager[] {new OwnKey(own)};
    }

    private TrustManager[] trusted() throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        List<X509Certificate> trusted = certificates(authorities);
        for (int at = 0; at < trusted.size(); at++) store.setCertificateEntry("ca" + at, trusted.get(at));
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(store);
        return factory.getTrustManagers();
    }
}
