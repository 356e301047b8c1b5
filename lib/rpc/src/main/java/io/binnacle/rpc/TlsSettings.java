package io.binnacle.rpc;

import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How the connections of a server are encrypted.
 *
 * @param certificate PEM file with the server's certificate and those that lead to its authority; read for each
 *     handshake
 * @param key PEM file with its private key; read for each handshake
 * @param clientsShown whether clients must show a certificate
 * @param authorities who may have signed those; empty for the ones that the system trusts
 * @param revocations DER file of revoked certificates, read for each connection; null for none
 * @param clientHosts a client's certificate must be valid for one of these names; empty for any
 * @param clientNames a client's certificate must have one of these common names; empty for any
 * @param addressChecked whether a client's certificate, if it names any, must be valid for the address that the client
 *     comes from
 * @param suites names of the cipher suites for TLS 1.2; empty for the usual ones
 * @param versions {@code TLSv1.2}, {@code TLSv1.3} or both
 * @param protocols offered by ALPN, the preferred first
 * @param plainToo whether connections that do not begin with TLS are served in plain text
 */
public record TlsSettings(
        Path certificate,
        Path key,
        boolean clientsShown,
        List<X509Certificate> authorities,
        @Nullable Path revocations,
        List<String> clientHosts,
        List<String> clientNames,
        boolean addressChecked,
        List<String> suites,
        List<String> versions,
        List<String> protocols,
        boolean plainToo) {

    /** Copies the lists. */
    public TlsSettings {
        authorities = List.copyOf(authorities);
        clientHosts = List.copyOf(clientHosts);
        clientNames = List.copyOf(clientNames);
        suites = List.copyOf(suites);
        versions = List.copyOf(versions);
        protocols = List.copyOf(protocols);
    }
}
