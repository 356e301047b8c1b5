package io.binnacle.command;

import java.util.Comparator;
import java.util.List;

/**
 * A command-line flag.
 *
 * @param name the long name, without dashes
 * @param shorthand the shorthand letter, or 0
 * @param initial the default value, in unparsed form
 * @param usage a one-line description for the help text
 * @param candidates the values offered by completion
 * @param directories whether completion offers directories
 * @param hidden whether the flag is omitted from help
 */
public record Flag(
        String name,
        char shorthand,
        FlagType type,
        String initial,
        String usage,
        List<String> candidates,
        boolean directories,
        boolean hidden) {
    /**
     * An explicit lambda, because the one from {@link Comparator#comparing} is serializable and so is left out of the
     * class cache.
     */
    static final Comparator<Flag> BY_NAME = (one, other) -> one.name.compareTo(other.name);

    public Flag {
        candidates = List.copyOf(candidates);
    }

    /** A boolean flag that defaults to false. */
    public static Flag bool(String name, String usage) {
        return of(FlagType.BOOL, name, "false", usage);
    }

    /** A string flag that is empty by default. */
    public static Flag string(String name, String usage) {
        return of(FlagType.STRING, name, "", usage);
    }

    public static Flag of(FlagType type, String name, String initial, String usage) {
        return new Flag(name, (char) 0, type, initial, usage, List.of(), false, false);
    }

    public Flag letter(char letter) {
        return new Flag(name, letter, type, initial, usage, candidates, directories, hidden);
    }

    /** Returns a copy with these completion candidates. */
    public Flag offering(String... values) {
        return new Flag(name, shorthand, type, initial, usage, List.of(values), directories, hidden);
    }

    public Flag offeringDirectories() {
        return new Flag(name, shorthand, type, initial, usage, candidates, true, hidden);
    }

    /** Returns a copy that is hidden from help and completion. */
    public Flag hide() {
        return new Flag(name, shorthand, type, initial, usage, candidates, directories, true);
    }

    /** The name used in messages, such as {@code -w, --write-out}. */
    String shown() {
        return (shorthand == 0 ? "" : "-" + shorthand + ", ") + "--" + name;
    }
}
