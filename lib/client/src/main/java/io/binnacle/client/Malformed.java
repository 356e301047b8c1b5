package io.binnacle.client;

import java.io.IOException;

/** Bytes that HTTP/2 does not allow; the connection is of no more use. */
final class Malformed extends IOException {
    private static final long serialVersionUID = 1;

    Malformed(String what) {
        super(what);
    }
}
