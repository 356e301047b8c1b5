package io.binnacle.console.source;

import java.util.Locale;

/** What holds a moment. */
public enum Origin {
    CLUSTER,
    SNAPSHOT,
    BACKUP;

    /** As the pages spell it. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
