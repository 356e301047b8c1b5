package io.binnacle.cloud.bucket;

import io.binnacle.base.TextFile;
import java.io.IOException;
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

    /** This store's variable, or an empty string. */
    public String variable(String name) {
        return variables.getOrDefault(role + name, "").strip();
    }

    /** The text of a file.  */
    public String text(String file) throws IOException {
        return TextFile.read(directory.resolve(file));
    }

    @Override
    public String toString() {
        return "environment in " + directory; // the variables hold secrets
    }
}
