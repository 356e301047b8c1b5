package io.binnacle.console.source;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * A file in a tree of folders and archives. One that is written again is another entry.
 *
 * @param file the file on disk that is this entry, or holds it
 * @param path where it would be if each archive were a folder
 * @param position its index in each archive around it, outermost first. A tar may hold one name twice
 */
public record TreeEntry(Path file, String path, List<Integer> position, long bytes, Instant modified) {
    /** Archives that keep no dates give 1970 or 1980. */
    private static final Instant DATE_MIN = Instant.parse("1981-01-01T00:00:00Z");

    /** An entry of the archive that this file is. */
    TreeEntry child(int index, String name, long childBytes, Instant date) {
        return new TreeEntry(
                file,
                path + "/" + name.replaceFirst("^[./]*/", ""),
                Stream.concat(position.stream(), Stream.of(index)).toList(),
                childBytes,
                date.isBefore(DATE_MIN) ? modified : date);
    }

    /** Whether this is the other entry, or an archive around it. */
    boolean leadsTo(TreeEntry other) {
        return other.position.stream().limit(position.size()).toList().equals(position);
    }
}
