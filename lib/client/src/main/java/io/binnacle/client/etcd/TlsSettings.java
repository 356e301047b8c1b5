package io.binnacle.client.etcd;

import io.binnacle.command.CommandFailure;
import io.binnacle.command.Console;
import io.binnacle.tls.Authorities;
import io.binnacle.tls.RotatingKey;
import io.binnacle.tls.Trust;
import java.io.IOException;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.util.function.BiConsumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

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

    /** What etcdctl exits with if the files cannot be used. */
    private static final int UNUSABLE_EXIT = 128;

    /** Checks what can be checked without a server. */
    public void check(Console console) throws CommandFailure {
        if (certificate.isEmpty() != key.isEmpty()) {
            throw CommandFailure.of(
                    UNUSABLE_EXIT,
                    "KeyFile and CertFile must both be present[key: " + key + ", cert: " + certificate + "]");
        }
        for (String file : new String[] {certificate, key, authority}) {
            if (!file.isEmpty() && !Files.isReadable(console.file(file))) {
                String why = Files.exists(console.file(file)) ? "permission denied" : "no such file or directory";
                throw CommandFailure.of(UNUSABLE_EXIT, "open " + file + ": " + why);
            }
        }
    }

    /**
     * Builds the SSL context for connections, which rereads the files at each handshake.
     *
     * @param warn receives a log message and the reason when a rotated file is not taken
     */
    public SSLContext context(Console console, BiConsumer<String, String> warn) throws CommandFailure {
        try {
            return Trust.context(certificate.isEmpty() ? null : own(console, warn), trust(console, warn));
        } catch (IOException e) {
            throw CommandFailure.of(UNUSABLE_EXIT, "tls: " + e.getMessage());
        } catch (GeneralSecurityException e) {
            throw CommandFailure.of(UNUSABLE_EXIT, String.valueOf(e.getMessage()));
        }
    }

    private RotatingKey own(Console console, BiConsumer<String, String> warn)
            throws IOException, GeneralSecurityException {
        return new RotatingKey(
                console.file(certificate),
                console.file(key),
                unused -> {},
                reason -> warn.accept(RotatingKey.WARNING, reason));
    }

    private TrustManager[] trust(Console console, BiConsumer<String, String> warn)
            throws IOException, GeneralSecurityException {
        if (unchecked) return Trust.everybody();
        return Trust.of(
                authority.isEmpty()
                        ? Authorities.system()
                        : Authorities.in(console.file(authority), reason -> warn.accept(Authorities.WARNING, reason)));
    }
}
