package io.binnacle.proxy.tcp;

import io.binnacle.base.command.Command;
import io.binnacle.base.command.Console;
import io.binnacle.base.command.Output;
import io.binnacle.base.command.Program;
import io.binnacle.base.command.ProgramStyle;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Command lines of {@code etcd} that begin with a word instead of a flag; texts and codes are etcd's. */
public final class SubCommands {

    private SubCommands() {}

    /**
     * Runs a command line to its end; the exit code.
     *
     * @param command which its first word names
     */
    public static int run(Command command, List<String> line, OutputStream out, PrintStream err) {
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        Console console = new Console(
                Map.of(), Path.of(""), InputStream.nullInputStream(), new Output(out), new Output(errors), false);
        Command root = new Command("etcd", "etcd server").children(command);
        int exit = new Program(root, new ProgramStyle(true, false, "", List.of(), false), "").run(line, console);
        String told = errors.toString(StandardCharsets.UTF_8);
        err.print(told);
        // said twice
        if (told.startsWith("Error: ")) {
            err.print(told.lines().findFirst().orElse("").substring("Error: ".length()));
        }
        err.flush();
        return exit;
    }
}
