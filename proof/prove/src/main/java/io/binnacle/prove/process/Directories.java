package io.binnacle.prove.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;

/** Operations on directory trees of test data. Thread-safe. */
public final class Directories {
    private Directories() {}

    /** Deletes a tree if it exists. */
    public static void delete(Path root) throws IOException {
        if (!Files.exists(root)) return;
        for (Path path : parentsFirst(root).reversed()) Files.delete(path);
    }

    /**
     * Copies a tree, preserving file modes. Intended for small directories, since preallocated files are tens of MB of
     * zeros.
     */
    public static void copy(Path from, Path to) throws IOException {
        for (Path path : parentsFirst(from)) {
            Path target = to.resolve(from.relativize(path).toString());
            boolean merges = Files.isDirectory(path) && Files.isDirectory(target);
            if (!merges) Files.copy(path, target, StandardCopyOption.COPY_ATTRIBUTES);
        }
    }

    private static List<Path> parentsFirst(Path root) throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            return all.toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }
}
