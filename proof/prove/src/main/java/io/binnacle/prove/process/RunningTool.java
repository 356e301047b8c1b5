package io.binnacle.prove.process;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A tool that has been started. */
public interface RunningTool {
    /** Its standard output so far. */
    byte[] stdout();

    /** Its standard error output so far. */
    byte[] stderr();

    default String output() {
        return new String(stdout(), StandardCharsets.UTF_8);
    }

    default String errors() {
        return new String(stderr(), StandardCharsets.UTF_8);
    }

    /** Writes to its standard input. */
    void write(String text);

    void endInput();

    /** Sends SIGINT or SIGTERM. */
    void signal(String name);

    /** Waits for the exit code. On timeout, kills the tool and returns null. */
    @Nullable
    Integer await(Duration most);
}
