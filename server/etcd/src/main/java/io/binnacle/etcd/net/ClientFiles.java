package io.binnacle.etcd.net;

import io.binnacle.rpc.TlsDialSettings;
import io.binnacle.tls.Authorities;
import io.binnacle.tls.RotatingKey;
import io.binnacle.tls.Trust;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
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

    /** Creates an SSL context that rereads the files at each handshake. */
    public SSLContext context() throws IOException, GeneralSecurityException {
        Authorities trusted = unchecked || authorities.isEmpty()
                ? Authorities.system()
                : Authorities.in(
                        Path.of(authorities), reason -> warn(Authorities.WARNING, "file", authorities, reason));
        return context(trusted, unused -> {});
    }

    /** Like {@link #context()}, but the files are watched, and only certificates that pass the rule are presented. */
    public SSLContext context(CertificateWatch watch, RotatingKey.Rule rule)
            throws IOException, GeneralSecurityException {
        watch.presented(certificate);
        return context(watch.authorities(unchecked ? "" : authorities), rule);
    }

    private SSLContext context(Authorities trusted, RotatingKey.Rule rule)
            throws IOException, GeneralSecurityException {
        Consumer<String> warn = reason -> warn(RotatingKey.WARNING, "cert-file", certificate, reason);
        return Trust.context(
                certificate.isEmpty() ? null : new RotatingKey(Path.of(certificate), Path.of(key), rule, warn),
                unchecked ? Trust.everybody() : Trust.of(trusted));
    }

    /** Returns the equivalent TLS settings for HTTP connections. */
    public TlsDialSettings dialSettings(CertificateWatch watch) throws IOException, GeneralSecurityException {
        return new TlsDialSettings(
                certificate.isEmpty() ? null : Path.of(certificate),
                certificate.isEmpty() ? null : Path.of(key),
                watch.authorities(authorities),
                unchecked,
                List.of(),
                List.of(),
                List.of(),
                List.of("TLSv1.2", "TLSv1.3"));
    }

    public static List<X509Certificate> certificates(String file) throws IOException, GeneralSecurityException {
        return Authorities.in(Path.of(file), unused -> {}).current();
    }

    private static void warn(String message, String field, String file, String reason) {
        LOG.atWarn().addKeyValue(field, file).addKeyValue("error", reason).log(message);
    }
}
