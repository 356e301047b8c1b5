package io.binnacle.client;

import java.security.cert.X509Certificate;
import java.util.List;

/**
 * Both ends of a connection, as Go shows them.
 *
 * @param remote the server's address
 * @param local our address
 * @param security {@code insecure} or {@code tls}
 * @param certificates what the server presented, its own first; empty without TLS
 */
public record Peer(String remote, String local, String security, List<X509Certificate> certificates) {
    public Peer {
        certificates = List.copyOf(certificates);
    }
}
