package io.binnacle.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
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

    /** The lines of this file in all releases that have it. */
    static SortedSet<String> promised(String file) throws IOException {
        SortedSet<String> lines = new TreeSet<>();
        for (Path release : all()) {
            if (Files.exists(release.resolve(file))) lines.addAll(Files.readAllLines(release.resolve(file)));
        }
        assertThat(lines).as(file).isNotEmpty();
        return lines;
    }

    /** Fails if today's lines lack a promised one. Leaves them in {@code target}, from where a release records them. */
    static void assertKept(String file, Collection<String> today) throws IOException {
        Files.write(Path.of("target", file), new TreeSet<>(today));
        SortedSet<String> lost = promised(file);
        lost.removeAll(today);
        assertThat(lost).as("lost from %s", file).isEmpty();
    }
}
