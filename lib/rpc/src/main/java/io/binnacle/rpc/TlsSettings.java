package io.binnacle.rpc;

import io.binnacle.tls.Authorities;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * TLS settings for a server's connections.
 *
 * @param certificate PEM file with the server's certificate and the chain to its CA; read on each handshake
 * @param key PEM file with its private key; read on each handshake
 * @param authorities the CAs trusted to sign client certificates; their owner reloads them
 * @param revocations DER file listing revoked certificates, read for each connection; null for none
 * @param allowedHostnames a client's certificate must be valid for one of these names; empty to allow any
 * @param allowedCommonNames a client's certificate must have one of these common names; empty to allow any
 * @param verifyClientAddress whether a client certificate that lists any names or addresses must be valid for the
 *     client's source address
 * @param suites cipher suite names for TLS 1.2; empty for the defaults
 * @param versions {@code TLSv1.2}, {@code TLSv1.3} or both
 * @param protocols the ALPN protocols to offer, most preferred first
 * @param allowPlaintext whether connections that do not start with TLS are served in plaintext
 */
public record TlsSettings(
        Path certificate,
        Path key,
        boolean requireClientCertificate,
        Authorities authorities,
        @Nullable Path revocations,
        List<String> allowedHostnames,
        List<String> allowedCommonNames,
        boolean verifyClientAddress,
        List<String> suites,
        List<String> versions,
        List<String> protocols,
        boolean allowPlaintext) {

    public TlsSettings {
        allowedHostnames = List.copyOf(allowedHostnames);
        allowedCommonNames = List.copyOf(allowedCommonNames);
        suites = List.copyOf(suites);
        versions = List.copyOf(versions);
        protocols = List.copyOf(protocols);
    }
}
