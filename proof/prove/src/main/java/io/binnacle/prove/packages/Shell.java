package io.binnacle.prove.packages;

import io.binnacle.prove.process.Repository;
import io.binnacle.prove.process.ToolRun;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Runs bash on this machine. */
final class Shell {
    private Shell() {}

    /** Returns the output of a script, which must succeed. It gets the arguments as {@code $1} and so on. */
    static String run(String script, Object... arguments) {
        List<String> line = new ArrayList<>(List.of("bash", "-euo", "pipefail", "-c", script, "bash"));
        for (Object argument : arguments) line.add(argument.toString());
        return ToolRun.of(line, "", Map.of("JAVA_HOME", System.getProperty("java.home")), Podman.STEP_MAX)
                .output();
    }

    /** Returns where a program is: on the path, or else installed from conda-forge. */
    static String tool(String program, String conda) {
        return run("""
            PATH=$PATH:$3/bin
            hash "$1" || micromamba create -y -q --no-deps -p "$3" -c conda-forge "$2" >&2
            command -v "$1"
            """, program, conda, Repository.root().resolve("target/" + program))
                .strip();
    }

    /** Unpacks a Debian package whose installation would start a service, and returns the folder of its programs. */
    static Path unpack(String name, Path directory) {
        run("cd \"$2\" && apt-get download \"$1\" && dpkg-deb --extract \"$1\"_*.deb .", name, directory);
        return directory.resolve("usr/bin");
    }
}
