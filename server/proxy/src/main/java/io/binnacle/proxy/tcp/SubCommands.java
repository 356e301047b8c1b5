package io.binnacle.proxy.tcp;

import io.binnacle.command.Command;
import io.binnacle.command.Console;
import io.binnacle.command.Program;
import io.binnacle.command.ProgramStyle;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Runs {@code etcd} command lines that start with a subcommand rather than a flag. Output and exit codes match etcd.
 */
public final class SubCommands {

    private SubCommands() {}

    /**
     * Runs a command line to completion and returns the exit code.
     *
     * @param command the subcommand named by the first argument
     */
    public static int run(Command command, List<String> line, OutputStream out, PrintStream err) {
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        Console console = Console.detached(Map.of(), Path.of(""), out, errors);
        Command root = new Command("etcd", "etcd server").children(command);
        int exit = new Program(root, new ProgramStyle(true, false, "", List.of(), false), "").run(line, console);
        String errorText = errors.toString(StandardCharsets.UTF_8);
        err.print(errorText);
        // the error is printed twice
        if (errorText.startsWith("Error: ")) {
            err.print(errorText.lines().findFirst().orElse("").substring("Error: ".length()));
        }
        err.flush();
        return exit;
    }
}
