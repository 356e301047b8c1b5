package io.binnacle.rpc;

/** Handles HTTP/1.1 requests. */
@FunctionalInterface
public interface HttpHandler {

    /**
     * Called when a request head has arrived. Runs on the exchange's loop and must not block. The handler reads the
     * body if it needs it and responds immediately or later; pipelined requests wait for that response.
     */
    void handle(HttpExchange exchange);

    /**
     * Whether this handler gets requests for the path even if they claim to be gRPC, on a connection that carries both.
     */
    default boolean claims(String path) {
        return false;
    }
}
