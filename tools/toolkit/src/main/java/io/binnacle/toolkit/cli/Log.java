package io.binnacle.toolkit.cli;

import io.binnacle.base.FileFault;
import io.binnacle.base.text.GoQuote;
import io.binnacle.base.text.RawText;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;
import io.binnacle.command.Invocation;
import io.binnacle.command.Output;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.FileSystemException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;

/** The log on standard error, in logrus' text format: one line an entry, control characters escaped. Thread-safe. */
public record Log(Output err, long level, String fields) {
    /** The default level. */
    public static final int INFO = 4;

    public static final Flag FLAG =
            Flag.of(FlagType.UINT32, "log-level", "4", "how much to log: 2 errors, 3 warnings, 4 progress, 5 details");

    private static final int ERROR = 2;
    private static final int WARNING = 3;
    private static final int DEBUG = 5;

    public Log(Output err, long level) {
        this(err, level, "");
    }

    public static Log of(Invocation call) {
        return new Log(call.err(), call.flags().has(FLAG.name()) ? call.flags().number(FLAG.name()) : INFO);
    }

    /** A log whose lines name a part of the program. */
    public Log actor(String name) {
        return new Log(err, level, " actor=" + name);
    }

    public void debug(String message) {
        if (level >= DEBUG) write("debug", message);
    }

    public void info(String message) {
        if (level >= INFO) write("info", message);
    }

    public void warn(String message) {
        if (level >= WARNING) write("warning", message);
    }

    /** Logs a failure that the program outlives. */
    public void error(String message) {
        if (level >= ERROR) write("error", message);
    }

    /** Logs a failure and its cause. An unchecked cause is a bug, so it comes with its stack trace. */
    public void error(String message, Throwable cause) {
        if (cause instanceof RuntimeException || cause instanceof Error) {
            StringWriter trace = new StringWriter();
            cause.printStackTrace(new PrintWriter(trace));
            error(message + ": " + trace);
        } else {
            error(message + ": " + describe(cause));
        }
    }

    /** Logs why the program ends, at any level. */
    public void fatal(String message) {
        write("fatal", message);
    }

    /** An exception in words, also where the JDK gives only a path or no message at all. */
    public static String describe(Throwable cause) {
        if (cause instanceof FileSystemException file && file.getFile() != null) {
            return file.getFile() + ": " + FileFault.reason(file);
        }
        return Objects.requireNonNullElse(cause.getMessage(), cause.getClass().getSimpleName());
    }

    /** Quotes a text if it has characters that a terminal would not simply show. */
    public static String printable(String text) {
        String quoted = GoQuote.quote(RawText.bytes(text));
        return quoted.length() == text.length() + 2 ? text : quoted;
    }

    private void write(String name, String message) {
        Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        try {
            err.line("time=\"" + now + "\" level=" + name + " msg=" + GoQuote.quote(message) + fields)
                    .flush();
        } catch (Output.Closed _) {
            // Backups matter more than their log, and there is nowhere left to complain.
        }
    }
}
