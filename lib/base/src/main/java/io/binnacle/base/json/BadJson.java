package io.binnacle.base.json;

import java.io.IOException;

/**
 * The input is not valid JSON or does not have the expected structure. The message matches the one etcd's clients
 * expect.
 */
public final class BadJson extends IOException {

    private static final long serialVersionUID = 1L;

    public BadJson(String message) {
        super(message);
    }

    /** The client-facing error message. */
    public String text() {
        return String.valueOf(getMessage());
    }
}
