package io.binnacle.base;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.UUID;
import org.opentest4j.TestAbortedException;

/**
 * Skips a test and notes why, for the count at the end of the build. Maven's reports alone would miss a class or a
 * source of arguments that gives up before its tests begin.
 */
public final class Skip {
    private static final Path NOTES = Path.of("target", "skipped", UUID.randomUUID() + ".txt");

    private Skip() {}

    /** The exception that skips the test for want of this, which is one line. With {@code CI=true} the test fails. */
    public static TestAbortedException absent(String what) {
        if ("true".equals(System.getenv("CI"))) throw new AssertionError("CI=true and absent: " + what);
        return unbuildable(what);
    }

    /** Skips the test even in CI, for want of data that a clone has no way to get. */
    static synchronized TestAbortedException unbuildable(String what) {
        String reason = "absent: " + what;
        System.out.println("skipped: " + reason);
        try {
            Files.createDirectories(NOTES.getParent());
            Files.writeString(NOTES, reason + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return new TestAbortedException(reason);
    }
}
