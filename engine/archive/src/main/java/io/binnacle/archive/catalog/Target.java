package io.binnacle.archive.catalog;

import java.time.Instant;

/** The moment to restore. */
public sealed interface Target {

    /** The last revision that was stored. */
    record Latest() implements Target {}

    /** The state after a revision. */
    record Revision(long revision) implements Target {}

    /** The state after the last change that the backup program had received by then. */
    record Time(Instant time) implements Target {}

    /** One base, named with or without its folder, and no deltas. */
    record Base(String path) implements Target {}
}
