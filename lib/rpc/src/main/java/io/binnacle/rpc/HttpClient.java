package io.binnacle.rpc;

/** Makes HTTP/1.1 requests to other servers. Thread-safe. */
public interface HttpClient {

    /**
     * Opens a connection, or reuses an idle one, and sends the request head. The receiver is called on {@code loop} in
     * this order: head, chunks, and finally exactly one of end or failed.
     *
     * @param target the server to send the request to
     * @param method the HTTP method, such as {@code GET}
     * @param path path and query
     * @param headers additional header fields; Host is set automatically
     * @param bodyBytes the length of the body to be written; 0 for no body, negative if unknown
     * @param connectNanos the connect timeout in nanoseconds
     */
    HttpClientCall open(
            Loop loop,
            HttpTarget target,
            String method,
            String path,
            Metadata headers,
            long bodyBytes,
            long connectNanos,
            HttpClientReceiver receiver);
}
