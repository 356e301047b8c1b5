package io.binnacle.rpc;

import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How connections to other servers are encrypted.
 *
 * @param certificate PEM file with the certificate to show; read for each handshake; null for none
 * @param key PEM file with its private key; null for none
 * @param authorities who may have signed the servers' certificates; empty for the ones that the system trusts
 * @param unchecked whether any certificate is accepted
 * @param serverName the name that a server's certificate must be valid for; empty for the host that was dialled
 * @param serverHosts a server's certificate must be valid for one of these names too; empty for any
 * @param serverNames a server's certificate must have one of these common names; empty for any
 * @param suites names of the cipher suites for TLS 1.2; empty for the usual ones
 * @param versions {@code TLSv1.2}, {@code TLSv1.3} or both
 */
public record TlsDialSettings(
        @Nullable Path certificate,
        @Nullable Path key,
        List<X509Certificate> authorities,
        boolean unchecked,
        String serverName,
        List<String> serverHosts,
        List<String> serverNames,
        List<String> suites,
        List<String> versions) {

    /** Copies the lists. */
    public TlsDialSettings {
        authorities = List.copyOf(authorities);
        serverHosts = List.copyOf(serverHosts);
        serverNames = List.copyOf(serverNames);
        suites = List.copyOf(suites);
        versions = List.copyOf(versions);
    }
}
