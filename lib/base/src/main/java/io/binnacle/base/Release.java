package io.binnacle.base;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a build of Binnacle.
 *
 * @param version the release version, or {@code development}
 * @param commit the abbreviated git hash of the source commit, or {@code unknown}
 */
public record Release(String version, String commit) {
    /** The etcd release that Binnacle is compatible with. All programs report this version. */
    public static final String ETCD = "3.7.5";

    private static final int COMMIT_DIGITS = 7;

    /**
     * The running build, read from a two-line resource (version and commit) that the build writes next to this class.
     */
    public static Release running() {
        try (InputStream written = Release.class.getResourceAsStream("release")) {
            return of(written == null ? null : new String(written.readAllBytes(), StandardCharsets.US_ASCII));
        } catch (IOException damaged) {
            throw new UncheckedIOException("cannot read the release resource", damaged);
        }
    }

    static Release of(@Nullable String written) {
        if (written == null) return new Release("development", "unknown");
        String[] lines = written.strip().split("\\s+", -1);
        String commit = lines.length > 1 ? lines[1] : "";
        boolean known = commit.matches("[0-9a-f]{40,64}"); // a source archive has no history
        return new Release(lines[0], known ? commit.substring(0, COMMIT_DIGITS) : "unknown");
    }

    /** The human-readable version and commit, such as {@code 1.2.3 (commit 0123abc)}. */
    @Override
    public String toString() {
        return version + " (commit " + commit + ")";
    }
}
