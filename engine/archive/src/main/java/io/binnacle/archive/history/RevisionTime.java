package io.binnacle.archive.history;

import java.time.Instant;

/**
 * A place in a history.
 *
 * @param revision the revision
 * @param time when the backup first knew of it
 * @param dated whether it was made at about that time; otherwise it may be much older
 * @param elapsedSeconds the distance from the first change that was read. It never decreases, and is estimated from
 *     revisions where they are not dated
 */
public record RevisionTime(long revision, Instant time, boolean dated, double elapsedSeconds) {}
