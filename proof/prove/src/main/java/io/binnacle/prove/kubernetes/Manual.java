package io.binnacle.prove.kubernetes;

import io.binnacle.prove.process.Repository;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The manual's named blocks of commands, which open with {@code ```sh NAME}. Immutable. */
final class Manual {
    private static final String PAGE = "docs/operations/kubernetes.md";
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```sh (\\S+)\n(.*?)^```$");

    private final Map<String, String> blocks = BLOCK.matcher(
                    Texts.read(Repository.root().resolve(PAGE)))
            .results()
            .collect(Collectors.toUnmodifiableMap(block -> block.group(1), block -> block.group(2)));

    Set<String> names() {
        return blocks.keySet();
    }

    String commands(String name) {
        return Objects.requireNonNull(blocks.get(name), PAGE + " has no block " + name);
    }
}
