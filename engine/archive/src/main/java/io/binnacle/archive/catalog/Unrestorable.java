package io.binnacle.archive.catalog;

import java.io.IOException;

/** The archive does not hold the target. The message says why, and what it holds instead. */
public final class Unrestorable extends IOException {
    private final boolean empty;

    public Unrestorable(String message, boolean empty) {
        super(message);
        this.empty = empty;
    }

    /** Whether there is no trace of any backup, as before a cluster's first start. */
    public boolean empty() {
        return empty;
    }
}
