package io.binnacle.rpc;

import io.binnacle.base.Bytes;

/** Receives the response to a request. Called on the request's loop. */
public interface HttpClientReceiver {

    void head(int status, Metadata headers);

    /** The next bytes of the body, never empty. */
    void chunk(Bytes bytes);

    void end();

    /**
     * The response is missing or incomplete: connecting failed, the connection broke, or the reply was not valid HTTP.
     */
    void failed(String why);
}
