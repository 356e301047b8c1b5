package io.binnacle.client;

import java.io.IOException;

/** An HTTP/2 protocol violation, which makes the connection unusable. */
final class Malformed extends IOException {
    Malformed(String what) {
        super(what);
    }
}
