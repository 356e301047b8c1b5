package io.binnacle.archive;

import java.nio.file.Path;
import java.time.Instant;

/**
 * A snapshot to store as a base.
 *
 * @param file the snapshot
 * @param hasTrailer true if it ends with its SHA-256, which is then checked; false for a bare database
 * @param revision as read from the file
 * @param taken the moment it shows
 * @param isFinal whether it is the last before the cluster moves
 */
public record BaseFile(Path file, boolean hasTrailer, long revision, Instant taken, boolean isFinal) {}
