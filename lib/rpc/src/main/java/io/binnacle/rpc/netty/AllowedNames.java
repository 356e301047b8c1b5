package io.binnacle.rpc.netty;

import io.binnacle.base.pem.HostNames;
import java.security.cert.X509Certificate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The names of which a certificate must have one, beyond what every certificate must hold.
 *
 * @param hosts that it is valid for; empty for any
 * @param commonNames of its subject; empty for any
 */
record AllowedNames(List<String> hosts, List<String> commonNames) {

    /** What is wrong with a certificate; null if nothing is. */
    ChainCheck.@Nullable Flaw flaw(X509Certificate certificate) {
        boolean host = hosts.isEmpty() || hosts.stream().anyMatch(name -> HostNames.covers(certificate, name));
        boolean name = commonNames.isEmpty() || commonNames.contains(HostNames.commonName(certificate));
        if (host && name) return null;
        return new ChainCheck.Flaw("client certificate authentication failed", ChainCheck.Kind.NOT_ALLOWED);
    }
}
