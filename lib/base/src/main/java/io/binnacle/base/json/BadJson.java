package io.binnacle.base.json;

import java.io.IOException;

/** A text is not JSON, or not what was wanted; the message is in the words that etcd's clients know. */
public final class BadJson extends IOException {

    private static final long serialVersionUID = 1L;

    /** With what is told of it. */
    public BadJson(String message) {
        super(message);
    }

    /** What the client is told. */
    public String text() {
        return String.valueOf(getMessage());
    }
}
