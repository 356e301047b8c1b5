package io.binnacle.client;

/**
 * Both ends of a connection, as Go shows them.
 *
 * @param remote the server's address
 * @param local our address
 * @param security {@code insecure} or {@code tls}
 */
public record Peer(String remote, String local, String security) {}
