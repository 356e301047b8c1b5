package io.binnacle.archive;

import java.io.IOException;

/** A run disagrees with what the archive has recorded. Retrying does not help; the message names what does. */
public final class SettingsConflict extends IOException {
    SettingsConflict(String message) {
        super(message);
    }
}
