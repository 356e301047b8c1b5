package io.binnacle.embedded;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What a builder was told, with a list of flags for each member. */
record ClusterSpec(
        String name, boolean debug, boolean ssl, @Nullable Path directory, List<List<String>> flags) {

    /** Writes it as words, for a child JVM. */
    void addTo(List<String> words) {
        words.addAll(List.of(name, String.valueOf(debug), String.valueOf(ssl), Objects.toString(directory, "")));
        for (List<String> line : flags) {
            words.add(String.valueOf(line.size()));
            words.addAll(line);
        }
    }

    static ClusterSpec of(Deque<String> words) {
        String name = words.remove();
        boolean debug = Boolean.parseBoolean(words.remove());
        boolean ssl = Boolean.parseBoolean(words.remove());
        String directory = words.remove();
        List<List<String>> flags = new ArrayList<>();
        while (!words.isEmpty()) {
            List<String> line = new ArrayList<>();
            for (int left = Integer.parseInt(words.remove()); left > 0; left--) line.add(words.remove());
            flags.add(line);
        }
        return new ClusterSpec(name, debug, ssl, directory.isEmpty() ? null : Path.of(directory), flags);
    }
}
