package io.binnacle.rpc;

/**
 * A server to send requests to.
 *
 * @param secure whether to use TLS
 * @param host a host name, an IP address (IPv6 without brackets), or the path of a Unix socket
 * @param socketFile whether it is a Unix socket, which has no port
 */
public record HttpTarget(boolean secure, String host, int port, boolean socketFile) {

    /** A server on a port. */
    public HttpTarget(boolean secure, String host, int port) {
        this(secure, host, port, false);
    }

    /** A server on a Unix socket. */
    public static HttpTarget ofFile(boolean secure, String path) {
        return new HttpTarget(secure, path, 0, true);
    }
}
