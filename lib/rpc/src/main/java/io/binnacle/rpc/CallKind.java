package io.binnacle.rpc;

/** How many messages go in each direction of a call. */
public enum CallKind {
    /** One request, one response. */
    UNARY,
    /** One request, any number of responses. */
    SERVER_STREAM,
    /** Any number of requests, one response. */
    CLIENT_STREAM,
    /** Any number of messages both ways, independently of each other. */
    BIDI;

    /** Whether the client may send any number of messages rather than exactly one. */
    public boolean clientStreams() {
        return this == CLIENT_STREAM || this == BIDI;
    }

    /** Whether the server may send any number of messages rather than exactly one. */
    public boolean serverStreams() {
        return this == SERVER_STREAM || this == BIDI;
    }
}
