package io.binnacle.client.etcd;

import io.binnacle.base.command.CommandFailure;
import io.binnacle.base.command.Console;
import io.binnacle.base.pem.OwnKey;
import io.binnacle.base.pem.RotatingKey;
import io.binnacle.base.pem.Trust;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * The TLS options.
 *
 * @param configured whether any option is set, in which case endpoints without a scheme use TLS
 * @param certificate the client certificate file, or empty
 * @param key the client key file, or empty
 * @param authority the CA certificates file, or empty for the system's CAs
 * @param unchecked whether to skip verification of the server's certificate
 */
public record TlsSettings(boolean configured, String certificate, String key, String authority, boolean unchecked) {
    /** The files cannot be used; the message says why. */
    public static final class Unusable extends Exception {
        private static final long serialVersionUID = 1;

        private Unusable(String message) {
            super(message, null, false, false);
        }

        /** Converts this to a command failure with the given exit code. */
        public CommandFailure exit(int exit) {
            return CommandFailure.of(exit, String.valueOf(getMessage()));
        }
    }

    /** Checks what can be checked without a server. */
    public void check(Console console) throws Unusable {
        if (certificate.isEmpty() != key.isEmpty()) {
            throw new Unusable(
                    "KeyFile and CertFile must both be present[key: " + key + ", cert: " + certificate + "]");
        }
        for (String file : new String[] {certificate, key, authority}) {
            if (!file.isEmpty() && !Files.isReadable(console.file(file))) {
                String why = Files.exists(console.file(file)) ? "permission denied" : "no such file or directory";
                throw new Unusable("open " + file + ": " + why);
            }
        }
    }

    /** Builds the SSL context for connections. {@code unreadable} learns why a rotated certificate was not taken. */
    public SSLContext context(Console console, Consumer<String> unreadable) throws Unusable {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            KeyManager[] keys = certificate.isEmpty() ? null : keys(console, unreadable);
            TrustManager[] trust = null; // system default
            if (unchecked) {
                trust = Trust.everybody();
            } else if (!authority.isEmpty()) {
                trust = trusted(console.file(authority));
            }
            context.init(keys, trust, null);
            return context;
        } catch (IOException | GeneralSecurityException e) {
            throw new Unusable("tls: " + e.getMessage());
        }
    }

    private KeyManager[] keys(Console console, Consumer<String> unreadable) throws IOException, Unusable {
        try {
            RotatingKey own = new RotatingKey(console.file(certificate), console.file(key), _ -> {}, unreadable);
            return new KeyManager[] {new OwnKey(own)};
        } catch (GeneralSecurityException e) {
            throw new Unusable(String.valueOf(e.getMessage()));
        }
    }

    /** A file with no certificates is not an error; nothing is then trusted. */
    private static TrustManager[] trusted(Path file) throws IOException, GeneralSecurityException {
        List<Certificate> authorities = new ArrayList<>();
        CertificateFactory certificates = CertificateFactory.getInstance("X.509");
        Matcher pem = Pattern.compile("-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----")
                .matcher(Files.readString(file, StandardCharsets.ISO_8859_1));
        while (pem.find()) {
            Certificate one = certificate(certificates, pem.group());
            if (one != null) authorities.add(one);
        }
        return Trust.only(authorities);
    }

    /** Parses one certificate; null if it is malformed, in which case it is not trusted. */
    private static @Nullable Certificate certificate(CertificateFactory certificates, String pem) {
        try {
            return certificates.generateCertificate(
                    new ByteArrayInputStream(pem.getBytes(StandardCharsets.ISO_8859_1)));
        } catch (CertificateException e) {
            return null;
        }
    }
}
