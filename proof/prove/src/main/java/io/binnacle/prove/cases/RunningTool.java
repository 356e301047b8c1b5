package io.binnacle.prove.cases;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A tool that has been started. */
public interface RunningTool {
    /** What it has written to standard output so far. */
    byte[] stdout();

    /** What it has written to standard error so far. */
    byte[] stderr();

    /** Writes to its standard input. */
    void write(String text);

    /** Ends its standard input. */
    void endInput();

    /** Sends SIGINT or SIGTERM. */
    void signal(String name);

    /** Its exit code, or null if it has not ended in time; then it is killed. */
    @Nullable
    Integer await(Duration most);
}
