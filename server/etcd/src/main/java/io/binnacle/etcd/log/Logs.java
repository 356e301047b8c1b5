package io.binnacle.etcd.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import io.binnacle.base.FileFault;
import io.binnacle.etcd.flags.ConfigError;
import java.io.FileDescriptor;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Sets up the process's log. */
public final class Logs {

    private static final String NOWHERE = "/dev/null";

    private Logs() {}

    /**
     * Replaces the current logging configuration. As in etcd, the level is validated after the other logging flags.
     *
     * @throws ConfigError if an output cannot be opened or the level is unknown; the configuration is then unchanged
     */
    public static void setUp(LogSettings settings) throws ConfigError {
        setUp(settings, JournalSocket.SYSTEM);
    }

    static void setUp(LogSettings settings, Journal journal) throws ConfigError {
        Least least = Least.of(settings.level());
        List<LineOutput> outputs = new ArrayList<>();
        if (settings.outputs().contains(LogSettings.JOURNAL)) {
            if (!journal.absence().isEmpty()) {
                throw new ConfigError("can't find journal (" + journal.absence() + ")");
            }
            outputs.add(new JournalStream(journal));
        } else {
            TreeSet<String> names = new TreeSet<>(settings.outputs());
            if (!names.contains(NOWHERE)) {
                for (String name : names) outputs.add(output(name, settings.rotation()));
            }
        }
        if (!(LoggerFactory.getILoggerFactory() instanceof LoggerContext context)) {
            throw new IllegalStateException("SLF4J's provider is not Logback, so configure the log in that provider");
        }
        context.reset();
        ch.qos.logback.classic.Logger root = context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
        root.setLevel(least.level());
        for (LineOutput output : outputs) {
            LineAppender appender =
                    new LineAppender(settings.console(), output, context.getLogger(Logs.class.getName()));
            appender.setContext(context);
            for (Filter<ILoggingEvent> filter : List.of(least, new Sampling())) {
                filter.start();
                appender.addFilter(filter);
            }
            appender.start();
            root.addAppender(appender);
        }
        // Netty's messages below warning level are just noise to operators.
        context.getLogger("io.netty").setLevel(least.level().isGreaterOrEqual(Level.WARN) ? least.level() : Level.WARN);
    }

    /** Waits until pending lines are written, for example before the process exits. Gives up on a stuck output. */
    public static void flush() {
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME)
                .iteratorForAppenders()
                .forEachRemaining(appender -> {
                    if (appender instanceof LineAppender lines) lines.flush();
                });
    }

    /** A connection to systemd's journal. Thread-safe. */
    interface Journal {
        /** Go's error message if the journal is unavailable; otherwise empty. */
        String absence();

        /** Sends a message in the journal's native protocol. */
        void send(byte[] datagram) throws IOException;
    }

    private static LineOutput output(String name, @Nullable LogRotation rotation) throws ConfigError {
        if (name.equals("stderr") || name.equals(LogSettings.DEFAULT)) {
            return new StandardStream(FileDescriptor.err, () -> System.err);
        }
        if (name.equals("stdout")) return new StandardStream(FileDescriptor.out, () -> System.out);
        try {
            if (name.isEmpty()) throw new NoSuchFileException(name);
            Path file = Path.of(name);
            return rotation == null
                    ? LineFile.open(() -> FileChannel.open(
                            file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.APPEND))
                    : RotatingFile.open(file, rotation);
        } catch (IOException refused) {
            throw new ConfigError("open sink \"" + name + "\": open " + name + ": " + FileFault.reason(refused));
        }
    }

    /** Filters by minimum level, including etcd's three levels above {@code error}. */
    private static final class Least extends Filter<ILoggingEvent> {
        private final String word;

        private Least(String word) {
            this.word = word;
        }

        static Least of(String word) throws ConfigError {
            String lower = word.toLowerCase(Locale.ROOT);
            if (lower.equals("warning")) return new Least("warn");
            if (!List.of("", "debug", "info", "warn", "error", "dpanic", "panic", "fatal")
                    .contains(lower)) {
                throw ConfigError.panic("unrecognized level: \"" + word + "\"");
            }
            return new Least(lower);
        }

        Level level() {
            return switch (word) {
                case "debug" -> Level.DEBUG;
                case "warn" -> Level.WARN;
                case "error", "dpanic", "panic", "fatal" -> Level.ERROR;
                default -> Level.INFO;
            };
        }

        @Override
        public FilterReply decide(ILoggingEvent event) {
            boolean passes = switch (word) {
                case "dpanic", "panic" ->
                    LineFormat.isMarked(event, Markers.PANIC) || LineFormat.isMarked(event, Markers.FATAL);
                case "fatal" -> LineFormat.isMarked(event, Markers.FATAL);
                default -> true;
            };
            return passes ? FilterReply.NEUTRAL : FilterReply.DENY;
        }
    }

    /** Logs a failure and waits until it is written, for threads that run while the process exits. */
    public static void failedAtExit(String message, Throwable cause) {
        LoggerFactory.getLogger(Logs.class).error(message, cause);
        flush();
    }
}
