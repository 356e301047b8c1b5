package io.binnacle.sim;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import org.jspecify.annotations.Nullable;

/**
 * A deliberate fault: a patch whose header says what must find it.
 *
 * @param foundBy the checker that must report it, or a text that the command or test must fail with
 * @param endToEnd whether it must be found from what clients see alone
 * @param command the command that must fail on it, or null
 * @param test the test that must fail on it, or null
 * @param sources the files that it changes
 */
record Mutation(
        Path patch,
        String foundBy,
        boolean endToEnd,
        @Nullable String command,
        @Nullable TestMethod test,
        List<String> sources) {

    private static final String END_TO_END = ", end to end";

    static Mutation read(Path patch) throws IOException {
        List<String> lines = Files.readAllLines(patch);
        List<String> foundBy = values(lines, "Found by: ");
        List<String> command = values(lines, "Command: ");
        List<String> test = values(lines, "Test: ");
        if (foundBy.size() != 1 || command.size() + test.size() > 1) {
            throw new IOException(patch + " needs a line 'Found by:', and at most one of 'Test:' and 'Command:'");
        }
        return new Mutation(
                patch,
                foundBy.getFirst().replace(END_TO_END, ""),
                foundBy.getFirst().endsWith(END_TO_END),
                command.isEmpty() ? null : command.getFirst(),
                test.isEmpty() ? null : TestMethod.parse(test.getFirst()),
                values(lines, "+++ b/"));
    }

    private static List<String> values(List<String> lines, String prefix) {
        return lines.stream()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .toList();
    }

    String name() {
        return String.valueOf(patch.getFileName()).replace(".patch", "");
    }

    /** Whether it needs a second thread, which no search has. */
    boolean isRace() {
        return name().startsWith("race-");
    }

    /** Whether the simulator's own jars have the classes that it changes. The rest of the class path is for tests. */
    boolean isSimulated() {
        String ownJar =
                Sim.class.getProtectionDomain().getCodeSource().getLocation().toString();
        String ownJars = "jar:" + ownJar.substring(0, ownJar.lastIndexOf('/') + 1);
        return sources.stream()
                .map(source -> source.replaceFirst(".*/src/main/java[0-9]*/(.*)[.]java", "$1.class"))
                .map(ClassLoader::getSystemResource)
                .allMatch(found -> found != null && found.toString().startsWith(ownJars));
    }

    /** Patches and compiles copies of its sources below {@code scratch}, and returns the directory of the classes. */
    Path compile(Path scratch) throws IOException, InterruptedException {
        Path tree = scratch.resolve(name());
        Path classes = tree.resolve("classes");
        List<String> arguments =
                new ArrayList<>(List.of("-g", "-parameters", "-nowarn", "-proc:none", "-d", classes.toString()));
        for (String source : sources) {
            Path copy = tree.resolve(source);
            Files.createDirectories(copy.getParent());
            arguments.add(Files.copy(Path.of(source), copy).toString());
        }
        ProcessBuilder git =
                new ProcessBuilder("git", "apply", patch.toAbsolutePath().toString());
        git.environment().put("GIT_CEILING_DIRECTORIES", scratch.toString());
        if (git.directory(tree.toFile()).inheritIO().start().waitFor() != 0) {
            throw new IOException(patch + " does not apply");
        }
        ToolProvider javac = ToolProvider.findFirst("javac").orElseThrow();
        if (javac.run(System.out, System.err, arguments.toArray(String[]::new)) != 0) {
            throw new IOException(patch + " does not compile");
        }
        return classes;
    }
}
