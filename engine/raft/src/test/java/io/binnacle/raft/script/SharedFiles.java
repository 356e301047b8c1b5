package io.binnacle.raft.script;

import io.binnacle.base.SharedFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Locates the directory of recorded behaviour next to the repository. */
public final class SharedFiles {

    private SharedFiles() {}

    /** The scripts in a directory, sorted by name. Skips the test if the recordings are missing. */
    public static List<Path> scripts(String folder) throws IOException {
        Path directory = SharedFolder.file("golden/raft/" + folder);
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(".txt"))
                    .sorted()
                    .toList();
        }
    }
}
