package io.binnacle.archive;

import java.io.IOException;

/** A run disagrees with what the archive has recorded. Retrying does not help; the message names what does. */
public final class SettingsConflict extends IOException {
    private static final long serialVersionUID = 1;

    SettingsConflict(String message) {
        super(message);
    }
}
