package io.binnacle.rpc;

/**
 * A server to make requests to.
 *
 * @param secure whether over TLS
 * @param host name or address, an IPv6 address without brackets; the path of a Unix socket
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
