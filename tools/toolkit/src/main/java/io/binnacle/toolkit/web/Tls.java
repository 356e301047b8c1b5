package io.binnacle.toolkit.web;

import io.binnacle.base.Bytes;
import io.binnacle.base.TextFile;
import io.binnacle.tls.CertifiedKey;
import io.binnacle.tls.OwnKey;
import io.binnacle.tls.PemFile;
import io.binnacle.tls.Trust;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * What one side of a connection presents and trusts.
 *
 * @param own the certificate to present, if any; asked at each handshake
 * @param authorities whom to trust. With none, a client trusts the system's and a server asks for no certificate
 */
public record Tls(@Nullable Supplier<CertifiedKey> own, List<X509Certificate> authorities) {
    /** A client without a certificate that trusts the system's authorities. */
    public static final Tls SYSTEM = new Tls(null, List.of());

    public Tls {
        authorities = List.copyOf(authorities);
    }

    /** The certificates of a PEM file, of which there must be at least one. */
    public static List<X509Certificate> authorities(Path file) throws IOException {
        try {
            List<X509Certificate> found = PemFile.certificates(Bytes.utf8(TextFile.indented(file)));
            if (found.isEmpty()) throw new IOException(file + " holds no PEM certificate");
            return found;
        } catch (CertificateException e) {
            throw new IOException(file + ": " + e.getMessage(), e);
        }
    }

    public SSLContext context() throws IOException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(
                    own == null ? null : new KeyManager[] {new OwnKey(own)},
                    authorities.isEmpty() ? null : Trust.only(authorities),
                    null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot set up TLS: " + e.getMessage(), e);
        }
    }
}
