package io.binnacle.prove.process;

import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The manual's named blocks of commands, which open with {@code ```sh NAME}. Immutable. */
public final class Manual {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```sh (\\S+)\n(.*?)^```$");

    private final String page;
    private final Map<String, String> blocks;

    public Manual(String page) {
        this.page = page;
        blocks = BLOCK.matcher(Texts.read(Repository.root().resolve(page)))
                .results()
                .collect(Collectors.toUnmodifiableMap(block -> block.group(1), block -> block.group(2)));
    }

    public Set<String> names() {
        return blocks.keySet();
    }

    public String commands(String name) {
        return Objects.requireNonNull(blocks.get(name), page + " has no block " + name);
    }
}
