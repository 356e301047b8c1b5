package io.binnacle.rpc;

/** Makes HTTP/1.1 requests to other servers. Safe for all threads. */
public interface HttpClient {

    /**
     * Opens a connection, or takes an idle one, and sends a request's head. The receiver hears of everything on
     * {@code loop}, in this order: head, chunks, and in the end exactly one of end and failed.
     *
     * @param target whom to ask
     * @param method such as {@code GET}
     * @param path path and query
     * @param headers further header fields; Host is set here
     * @param bodyBytes length of the body that will be written, 0 for none, negative for one of unknown length
     * @param connectNanos within how many nanoseconds a connection must stand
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
