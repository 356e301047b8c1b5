package io.binnacle.embedded.log;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The host program's loggers. The build renames every use of {@code LoggerFactory} to {@link QuietLoggers}, and every
 * use of this class to {@code LoggerFactory}, so its methods must match that class's.
 */
public final class HostLoggers {

    private HostLoggers() {}

    /** A logger that is not silenced. */
    public static Logger getLogger(String name) {
        return LoggerFactory.getLogger(name);
    }
}
