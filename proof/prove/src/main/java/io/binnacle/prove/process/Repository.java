package io.binnacle.prove.process;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Locates the repository this process runs in, and the recordings of other programs. Thread-safe. */
public final class Repository {
    private Repository() {}

    /**
     * The directory that holds {@code .git} or {@code .ci}, found by walking up from the working directory.
     *
     * @throws IllegalStateException if there is none above the working directory
     */
    public static Path root() {
        Path start = Path.of("").toAbsolutePath();
        for (Path at = start; at != null; at = at.getParent()) {
            if (Files.exists(at.resolve(".git")) || Files.isDirectory(at.resolve(".ci"))) return at;
        }
        throw new IllegalStateException("no .git and no .ci above " + start);
    }

    /**
     * The recorded file or directory of this name: in the shared folder ({@code -Dshared.dir}, {@code BINNACLE_SHARED}
     * or {@code ../shared}) if that has it, or else in {@code target/recorded}.
     */
    public static Optional<Path> findRecorded(String name) {
        String named = System.getProperty("shared.dir", System.getenv().getOrDefault("BINNACLE_SHARED", ""));
        Path shared = named.isEmpty() ? root().resolveSibling("shared") : Path.of(named);
        return Stream.of(shared, root().resolve("target/recorded"))
                .map(home -> home.resolve(name))
                .filter(Files::exists)
                .findFirst();
    }

    /** As {@link #findRecorded}, for a caller that cannot do without. */
    public static Path recorded(String name) {
        return findRecorded(name)
                .orElseThrow(() -> new IllegalStateException("absent: " + name + " (run bin/prove record)"));
    }

    /** Whether a missing prerequisite must fail this run instead of skipping it ({@code CI=true}). */
    public static boolean mustNotSkip() {
        return "true".equals(System.getenv("CI"));
    }

    /** The path of a program in {@code bin}. */
    public static String launcher(String name) {
        return root().resolve("bin", name).toString();
    }
}
