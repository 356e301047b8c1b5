package io.binnacle.etcdctl;

import io.binnacle.base.text.RawText;
import io.binnacle.command.Console;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A child process run by a command, with empty input and this program's output streams.
 *
 * @param exit its exit status; 255 if killed by a signal; -1 if it could not be started
 * @param error the failure message, worded as in Go; empty on success
 */
record ChildCommand(int exit, String error) {
    private static final int SIGNAL_EXIT = 255;
    private static final int SHELL_SIGNALS = 128;
    /** Signals that terminate a program involuntarily. Any other status above 128 is treated as the program's own. */
    private static final Map<Integer, String> SIGNALS =
            Map.of(6, "aborted", 9, "killed", 11, "segmentation fault", 15, "terminated");

    /** Runs the program to completion. */
    static ChildCommand run(List<String> words, Map<String, String> environment, Console console)
            throws InterruptedException {
        String program = words.getFirst();
        String refusal = refusal(program, environment, console);
        if (!refusal.isEmpty()) return new ChildCommand(-1, refusal);
        ProcessBuilder builder =
                new ProcessBuilder(words.stream().map(ChildCommand::text).toList());
        if (!console.directory().toString().isEmpty()) {
            builder.directory(console.directory().toFile());
        }
        builder.environment().clear();
        environment.forEach((name, value) -> builder.environment().put(name, text(value)));
        builder.redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()));
        builder.redirectOutput(ProcessBuilder.Redirect.INHERIT).redirectError(ProcessBuilder.Redirect.INHERIT);
        console.out().flush();
        console.err().flush();
        try {
            int status = builder.start().waitFor();
            String signal = SIGNALS.get(status - SHELL_SIGNALS);
            if (signal != null) return new ChildCommand(SIGNAL_EXIT, "signal: " + signal);
            return new ChildCommand(status, status == 0 ? "" : "exit status " + status);
        } catch (IOException e) {
            return new ChildCommand(-1, "fork/exec " + program + ": " + e.getMessage());
        }
    }

    /** The JVM passes arguments in the locale's encoding; in common locales this preserves the original bytes. */
    private static String text(String word) {
        return new String(RawText.bytes(word), StandardCharsets.UTF_8);
    }

    /** The reason a program cannot be started; empty if none is known. */
    private static String refusal(String program, Map<String, String> environment, Console console) {
        if (program.indexOf('/') >= 0) {
            Path path = console.file(program);
            return Files.isExecutable(path)
                    ? ""
                    : "fork/exec " + program + ": "
                            + (Files.exists(path) ? "permission denied" : "no such file or directory");
        }
        for (String directory : environment.getOrDefault("PATH", "").split(":", -1)) {
            if (!directory.isEmpty() && Files.isExecutable(Path.of(directory, program))) return "";
        }
        return "exec: \"" + program + "\": executable file not found in $PATH";
    }
}
