package io.binnacle.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.SortedSet;
import java.util.TreeSet;

/** What the last release has promised to programs. */
final class Releases {

    private Releases() {}

    static SortedSet<String> promised(String file) throws IOException {
        SortedSet<String> lines = new TreeSet<>(Files.readAllLines(Path.of("promised", file)));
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
