package io.binnacle.rpc;

import io.binnacle.base.Bytes;

/** Hears the answer to a request; on the request's loop. */
public interface HttpClientReceiver {

    /** Status and header fields. */
    void head(int status, Metadata headers);

    /** The next bytes of the body, never empty. */
    void chunk(Bytes bytes);

    /** The answer is complete. */
    void end();

    /** There will be no (more) answer: no connection, a broken one, or no HTTP. */
    void failed(String why);
}
