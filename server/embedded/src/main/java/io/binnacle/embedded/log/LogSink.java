package io.binnacle.embedded.log;

import java.lang.System.Logger.Level;

/** Where members' log lines go. Thread-safe. */
public interface LogSink {

    /** Whether a line of this logger and level is wanted. */
    boolean takes(String logger, Level level);

    /** Writes a line, if it is wanted. */
    void write(LogLine line);
}
