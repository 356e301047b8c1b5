package io.binnacle.prove.process;

import java.nio.file.Path;
import java.time.Duration;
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

    /** Runs the tool to its end, without variables or input. Throws if that takes longer than {@code most}. */
    default ToolRun run(List<String> arguments, Path directory, Duration most) {
        RunningTool run = start(arguments, Map.of(), directory, new byte[0], false);
        Integer exit = run.await(most);
        if (exit == null) throw new IllegalStateException(arguments + " did not finish: " + run.errors());
        return new ToolRun(arguments, exit, run.output(), run.errors());
    }
}
