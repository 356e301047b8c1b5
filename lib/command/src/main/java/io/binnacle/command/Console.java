package io.binnacle.command;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;

/**
 * The environment a program runs in.
 *
 * @param environment the environment variables; never modified
 * @param directory the base directory for relative file names
 * @param terminal whether standard error is a terminal, where progress may be drawn
 */
public record Console(
        Map<String, String> environment, Path directory, InputStream in, Output out, Output err, boolean terminal) {
    public Console {
        environment = Map.copyOf(environment);
    }

    public static Console ofProcess() {
        return new Console(
                HostEnvironment.of(System.getenv()),
                Path.of(""),
                System.in,
                new Output(new FileOutputStream(FileDescriptor.out)),
                new Output(new FileOutputStream(FileDescriptor.err)),
                onTerminal(2));
    }

    /** For a command that runs within another program. It has no input and no terminal. */
    public static Console detached(
            Map<String, String> environment, Path directory, OutputStream out, OutputStream err) {
        return new Console(
                environment, directory, InputStream.nullInputStream(), new Output(out), new Output(err), false);
    }

    /** The same with one buffer for both streams, which keeps their lines in order. */
    public static Console detached(Map<String, String> environment, Path directory, OutputStream printed) {
        Output both = new Output(printed);
        return new Console(environment, directory, InputStream.nullInputStream(), both, both, false);
    }

    /**
     * Whether standard input (0), output (1) or error (2) is known to be a terminal. Queries the OS directly, since the
     * JDK's console is slow to load.
     */
    public static boolean onTerminal(int descriptor) {
        try {
            String target = Files.readSymbolicLink(Path.of("/proc/self/fd", Integer.toString(descriptor)))
                    .toString();
            return target.startsWith("/dev/pts/") || target.startsWith("/dev/tty") || target.equals("/dev/console");
        } catch (IOException e) {
            return false; // not Linux: no progress bars
        }
    }

    /**
     * Resolves a file name given on the command line.
     *
     * @throws InvalidPathException if the name, or the working directory that it needs, is not UTF-8
     */
    public Path file(String name) {
        Path file = directory.resolve(name);
        String working = System.getProperty("user.dir"); // the JVM has replaced what it could not decode
        if (!file.isAbsolute() && working.indexOf('\ufffd') >= 0) throw new InvalidPathException(working, "not UTF-8");
        return file;
    }
}
