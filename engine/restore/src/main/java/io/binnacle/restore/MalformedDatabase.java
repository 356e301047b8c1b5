package io.binnacle.restore;

import java.io.IOException;

/** Thrown when a file's contents are at fault, as opposed to the disk or a lock. */
public final class MalformedDatabase extends IOException {
    MalformedDatabase(String message) {
        super(message);
    }

    MalformedDatabase(String message, Throwable cause) {
        super(message, cause);
    }
}
