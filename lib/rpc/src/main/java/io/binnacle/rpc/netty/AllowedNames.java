package io.binnacle.rpc.netty;

import io.binnacle.tls.ChainCheck;
import io.binnacle.tls.HostNames;
import java.security.cert.X509Certificate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Name allowlists that a certificate must match, in addition to the standard checks.
 *
 * @param hosts the certificate must be valid for one of these; empty to allow any
 * @param commonNames its subject must have one of these; empty to allow any
 */
record AllowedNames(List<String> hosts, List<String> commonNames) {

    /** Returns the reason the certificate is rejected, or null if it is allowed. */
    ChainCheck.@Nullable Flaw flaw(X509Certificate certificate) {
        boolean host = hosts.isEmpty() || hosts.stream().anyMatch(name -> HostNames.covers(certificate, name));
        boolean name = commonNames.isEmpty() || commonNames.contains(HostNames.commonName(certificate));
        if (host && name) return null;
        return new ChainCheck.Flaw("client certificate authentication failed", ChainCheck.Kind.NOT_ALLOWED);
    }
}
