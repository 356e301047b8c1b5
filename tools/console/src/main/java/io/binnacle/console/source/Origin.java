package io.binnacle.console.source;

/** What holds a moment. */
public enum Origin {
    CLUSTER,
    SNAPSHOT,
    BACKUP
}
