package io.binnacle.raft;

/** Receives the core's log lines. Called on the consensus thread; must not block. */
public interface RaftLogger {

    RaftLogger SILENT = new RaftLogger() {
        @Override
        public boolean takes(Level level) {
            return false;
        }

        @Override
        public void log(Level level, String line) {}
    };

    /** The severity of a line. */
    enum Level {
        /** Details for debugging the core. */
        DEBUG,
        /** Elections, membership changes and snapshots. */
        INFO,
        /** A condition that should be temporary. */
        WARN,
        /** A condition that should never occur. */
        ERROR
    }

    /** Whether this level is enabled, so that formatting can be skipped if it is not. */
    boolean takes(Level level);

    /** Logs one line, given without a trailing newline. */
    void log(Level level, String line);

    default void info(String line) {
        if (takes(Level.INFO)) log(Level.INFO, line);
    }
}
