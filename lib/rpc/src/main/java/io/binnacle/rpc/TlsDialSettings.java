package io.binnacle.rpc;

import io.binnacle.tls.Authorities;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * TLS settings for outgoing connections.
 *
 * @param certificate PEM file with the certificate to present, read on each handshake; null for none
 * @param key PEM file with its private key; null for none
 * @param authorities the CAs trusted to sign server certificates; their owner reloads them
 * @param insecureSkipVerify whether to accept any certificate
 * @param allowedHostnames the server's certificate must also be valid for one of these names; empty to allow any
 * @param allowedCommonNames the server's certificate must have one of these common names; empty to allow any
 * @param suites cipher suite names for TLS 1.2; empty for the defaults
 * @param versions {@code TLSv1.2}, {@code TLSv1.3} or both
 */
public record TlsDialSettings(
        @Nullable Path certificate,
        @Nullable Path key,
        Authorities authorities,
        boolean insecureSkipVerify,
        List<String> allowedHostnames,
        List<String> allowedCommonNames,
        List<String> suites,
        List<String> versions) {

    public TlsDialSettings {
        allowedHostnames = List.copyOf(allowedHostnames);
        allowedCommonNames = List.copyOf(allowedCommonNames);
        suites = List.copyOf(suites);
        versions = List.copyOf(versions);
    }
}
