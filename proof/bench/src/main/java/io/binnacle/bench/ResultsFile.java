package io.binnacle.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A results page: one section per scenario. Rerunning a scenario replaces its section. */
final class ResultsFile {

    private static final Pattern SECTION = Pattern.compile("(?ms)^## (\\S+)\\R(.*?)(?=^## |\\z)");
    private static final Pattern COMMIT = Pattern.compile("(?m)^[\\d-]+, commit (\\S+),");
    private static final String HEAD = """
        # Benchmark results

        Binnacle beside etcd on one machine, with one member unless the load says otherwise. `bin/bench` writes this page.
        [PROFILES.md](PROFILES.md) explains the figures.

        A figure is the median of its runs, with their range in brackets. The servers run in turns, each run with a fresh
        process and directory, and the ratio is taken pair by pair. Client and server share the machine, so server CPU per
        request says more than the rate. "10 × 100" means 10 connections with 100 requests in flight on each. Latencies of
        paced loads count from the moment a request was due. Each section ends with its commit, machine and command.

        """;

    private final Path path;

    ResultsFile(Path path) {
        this.path = path;
    }

    Path path() {
        return path;
    }

    void replace(String name, String body) throws IOException {
        Map<String, String> sections = read();
        sections.put(name, body.strip());
        write(sections);
    }

    /** Removes the sections of commits that are not accepted, and returns their names. */
    List<String> keepCommits(Predicate<String> accepted) throws IOException {
        Map<String, String> sections = read();
        List<String> dropped = sections.entrySet().stream()
                .filter(section -> COMMIT.matcher(section.getValue())
                        .results()
                        .noneMatch(commit -> accepted.test(commit.group(1))))
                .map(Map.Entry::getKey)
                .toList();
        dropped.forEach(sections::remove);
        write(sections);
        return dropped;
    }

    private Map<String, String> read() throws IOException {
        Map<String, String> sections = new TreeMap<>();
        if (Files.exists(path)) {
            Matcher section = SECTION.matcher(Files.readString(path));
            while (section.find()) {
                sections.put(section.group(1), section.group(2).strip());
            }
        }
        return sections;
    }

    private void write(Map<String, String> sections) throws IOException {
        StringBuilder page = new StringBuilder(HEAD);
        sections.forEach((each, text) ->
                page.append("## ").append(each).append("\n\n").append(text).append("\n\n"));
        Files.createDirectories(path.toAbsolutePath().getParent());
        Files.writeString(path, page.toString().stripTrailing() + "\n");
    }
}
