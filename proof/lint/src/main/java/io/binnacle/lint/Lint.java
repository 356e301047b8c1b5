package io.binnacle.lint;

import com.palantir.javaformat.java.FormatterException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The command behind {@code bin/lint}. */
public final class Lint {
    private static final String USAGE = """
        usage: bin/prove lint layout|format|bugs [PATH...]
          layout  checks the format and the limits on lines, methods and files
          format  formats the files, then checks the limits
          bugs    runs Error Prone and NullAway; run mvn test-compile first
        Without a PATH, all sources are checked.
        """;

    /** Sources are in GROUP/MODULE/src/main or GROUP/MODULE/src/test. */
    private static final int MODULE_DEPTH = 2;

    private final Path root;
    private final List<Path> files = new ArrayList<>();

    /** Collects the sources in the given files and directories of the repository at {@code root}. */
    Lint(Path root, List<Path> places) throws IOException {
        this.root = root.toRealPath();
        for (Path place : places) {
            try (Stream<Path> all = Files.walk(place.toRealPath())) {
                all.map(this.root::relativize).filter(Lint::isSource).sorted().forEach(files::add);
            }
        }
        if (files.isEmpty()) throw new IOException("no Java sources in " + places);
    }

    /** Exits with 0 if nothing is found, 1 after printing the findings, 2 on wrong usage. */
    public static void main(String[] args) {
        if (args.length == 0 || !List.of("layout", "format", "bugs").contains(args[0])) {
            System.err.print(USAGE);
            System.exit(2);
        }
        Path root = Path.of(System.getProperty("lint.root", ""));
        try {
            Lint lint = new Lint(
                    root,
                    args.length == 1
                            ? List.of(root)
                            : Stream.of(args).skip(1).map(Path::of).toList());
            List<String> found = args[0].equals("bugs") ? lint.bugs() : lint.layout(args[0].equals("format"));
            found.forEach(System.out::println);
            System.out.println("lint: " + found.size() + " findings in " + lint.files.size() + " files");
            System.exit(found.isEmpty() ? 0 : 1);
        } catch (IOException failed) {
            System.err.print("lint: " + failed + "\n" + USAGE);
            System.exit(2);
        }
    }

    private static boolean isSource(Path file) {
        return file.toString().endsWith(".java")
                && file.getNameCount() > MODULE_DEPTH
                && file.getName(MODULE_DEPTH).endsWith("src");
    }

    List<String> layout(boolean rewrite) {
        return files.parallelStream()
                .flatMap(file -> layout(file, rewrite).stream().map(finding -> file + ":" + finding))
                .toList();
    }

    private List<String> layout(Path file, boolean rewrite) {
        try {
            String text = Files.readString(root.resolve(file));
            Source formatted = Format.of(text);
            if (!formatted.text().equals(text)) {
                if (!rewrite) return List.of("1: not formatted; run bin/prove lint format " + file);
                Files.writeString(root.resolve(file), formatted.text());
            }
            return Tidy.check(formatted, page -> Files.exists(root.resolve(page)));
        } catch (FormatterException malformed) {
            return List.of(String.valueOf(malformed.getMessage()));
        } catch (IOException failed) {
            throw new UncheckedIOException(file.toString(), failed);
        }
    }

    private List<String> bugs() throws IOException {
        Map<Path, List<Path>> trees = files.stream()
                .filter(file -> !file.startsWith("samples")) // their poms are a user's, and record no class path
                .collect(Collectors.groupingBy(
                        file -> file.subpath(0, MODULE_DEPTH + 3), TreeMap::new, Collectors.toList()));
        List<String> found = new ArrayList<>();
        for (Map.Entry<Path, List<Path>> tree : trees.entrySet()) {
            Path target = root.resolve(tree.getKey().subpath(0, MODULE_DEPTH)).resolve("target");
            String classPath = target.resolve("classes") + ":" + target.resolve("test-classes") + ":"
                    + Files.readString(target.resolve("classpath"));
            found.addAll(BugPatterns.check(
                    tree.getValue().stream().map(root::resolve).toList(), classPath, release(tree.getKey())));
        }
        return found;
    }

    /** The Java release that a source folder is written for. What can be embedded must run on 21, its API on 17. */
    private static int release(Path folder) {
        if (Stream.of("server/embedded/src/main", "server/junit/src/main").anyMatch(folder::startsWith)) return 17;
        return folder.endsWith("java") && Stream.of("lib", "engine", "server").anyMatch(folder::startsWith) ? 21 : 25;
    }
}
