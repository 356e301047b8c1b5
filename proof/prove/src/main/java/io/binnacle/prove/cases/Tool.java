package io.binnacle.prove.cases;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A command line tool, however it is run. */
public interface Tool {
    /** Starts the tool in a directory with exactly these environment variables. */
    RunningTool start(
            List<String> arguments,
            Map<String, String> environment,
            Path directory,
            byte[] stdin,
            boolean stdinStaysOpen);
}
