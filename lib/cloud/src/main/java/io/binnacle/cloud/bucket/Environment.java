package io.binnacle.cloud.bucket;

import io.binnacle.base.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;

/**
 * What a store takes from the process around it.
 *
 * @param variables all environment variables
 * @param role what the names of this store's variables start with, such as {@code SOURCE_}
 * @param directory the base of relative file names
 * @param warnings told when a store lacks a guarantee
 */
public record Environment(Map<String, String> variables, String role, Path directory, Consumer<String> warnings) {

    /** The first of this store's variables that is set, or an empty string. */
    public String variable(String... names) {
        for (String name : names) {
            String value = variables.getOrDefault(role + name, "").strip();
            if (!value.isEmpty()) return value;
        }
        return "";
    }

    /** Like {@link #variable}, but a further store that has none of them goes by those of the first. */
    public String sharedVariable(String... names) {
        String own = variable(names);
        return own.isEmpty() ? new Environment(variables, "", directory, warnings).variable(names) : own;
    }

    /** The path of a file in the home folder, if it exists; otherwise an empty string. */
    public String inHome(String name) {
        String home = variables.getOrDefault("HOME", "");
        return home.isEmpty() || !Files.isRegularFile(directory.resolve(home).resolve(name)) ? "" : home + "/" + name;
    }

    public String text(String file) throws IOException {
        return TextFile.read(directory.resolve(file));
    }

    @Override
    public String toString() {
        return "environment in " + directory; // the variables hold secrets
    }
}
