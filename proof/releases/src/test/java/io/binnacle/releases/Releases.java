package io.binnacle.releases;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The recorded releases. */
final class Releases {
    /** For {@code MethodSource}. */
    static final String ALL = "io.binnacle.releases.Releases#all";

    private Releases() {}

    static List<Path> all() throws IOException {
        try (Stream<Path> found = Files.list(Path.of("recorded"))) {
            return found.sorted().toList();
        }
    }
}
