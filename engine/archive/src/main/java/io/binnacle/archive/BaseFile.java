package io.binnacle.archive;

import java.nio.file.Path;
import java.time.Instant;
import java.util.function.Consumer;

/**
 * A snapshot to store as a base.
 *
 * @param file the snapshot
 * @param hasTrailer true if it ends with its SHA-256, which is then checked; false for a bare database
 * @param revision as read from the file
 * @param taken the moment it shows
 * @param isFinal whether it is the last before the cluster moves
 * @param notes is told how far a long upload has come
 */
public record BaseFile(
        Path file, boolean hasTrailer, long revision, Instant taken, boolean isFinal, Consumer<String> notes) {
    /** One that is stored in silence. */
    public BaseFile(Path file, boolean hasTrailer, long revision, Instant taken, boolean isFinal) {
        this(file, hasTrailer, revision, taken, isFinal, unused -> {});
    }
}
