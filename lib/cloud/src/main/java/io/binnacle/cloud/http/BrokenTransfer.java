package io.binnacle.cloud.http;

import java.io.IOException;

/** A request that got no complete response. It may have taken effect, and is worth repeating. */
public final class BrokenTransfer extends IOException {
    public BrokenTransfer(String message) {
        super(message);
    }
}
