package io.binnacle.client.dns;

import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Validates host and service names (RFC 1035, RFC 3696). */
final class DomainName {
    private static final int CHARACTERS_MAX = 254; // including the trailing dot
    private static final Pattern LABEL = Pattern.compile("\\w([\\w-]{0,61}\\w)?");

    private DomainName() {}

    /** Whether the name is valid: only letters, digits, underscores and interior hyphens, and not entirely numeric. */
    static boolean isValid(String name) {
        String labels = relative(name);
        return name.equals(".")
                || (labels.length() < CHARACTERS_MAX
                        && !labels.matches("[0-9.]*")
                        && Stream.of(labels.split("\\.", -1)).allMatch(LABEL.asMatchPredicate()));
    }

    /** The name without a trailing dot. */
    static String relative(String name) {
        return name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
    }
}
