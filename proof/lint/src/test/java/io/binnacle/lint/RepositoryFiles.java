package io.binnacle.lint;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The files of the repository. */
final class RepositoryFiles {

    private RepositoryFiles() {}

    /** Does not enter build output or hidden folders, where tests of other modules may be creating files. */
    static List<Path> files(Path folder) throws IOException {
        List<Path> files = new ArrayList<>();
        try (Stream<Path> entries = Files.list(folder)) {
            for (Path entry : entries.toList()) {
                if (!Files.isDirectory(entry)) {
                    files.add(entry);
                } else if (!entry.getFileName().toString().matches("target|.*\\..*")) {
                    files.addAll(files(entry));
                }
            }
        }
        return files;
    }
}
