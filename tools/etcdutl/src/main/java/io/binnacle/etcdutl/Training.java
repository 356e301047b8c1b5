package io.binnacle.etcdutl;

import io.binnacle.command.Console;
import io.binnacle.command.NativeLine;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Map;

/** The training run for the class cache. Exercises help and error paths, which load most of the classes a run needs. */
public final class Training {
    private Training() {}

    /** Runs the training commands. Arguments are ignored. */
    public static void main(String[] arguments) {
        for (String line : new String[] {"version", "snapshot restore --help", "snapshot status /dev/null"}) {
            Etcdutl.run(
                    NativeLine.of(line.split(" ")),
                    Console.detached(Map.of(), Path.of(""), OutputStream.nullOutputStream()));
        }
    }
}
