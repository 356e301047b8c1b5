package io.binnacle.base.command;

import java.util.Comparator;
import java.util.List;

/**
 * One flag of a command.
 *
 * @param name long name, without dashes
 * @param shorthand its letter, or 0
 * @param type what values it takes
 * @param initial the value that holds when it is not given, in the form that is parsed
 * @param usage one line for the help text
 * @param candidates values that completion offers
 * @param directories whether completion offers directories
 * @param hidden whether help leaves it out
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
     * A lambda of its own: that of {@link Comparator#comparing} can be serialized, so the cache of classes does not
     * hold it.
     */
    static final Comparator<Flag> BY_NAME = (one, other) -> one.name.compareTo(other.name);

    /** Copies the list. */
    public Flag {
        candidates = List.copyOf(candidates);
    }

    /** A switch that is off. */
    public static Flag bool(String name, String usage) {
        return of(FlagType.BOOL, name, "false", usage);
    }

    /** A flag of any type. */
    public static Flag of(FlagType type, String name, String initial, String usage) {
        return new Flag(name, (char) 0, type, initial, usage, List.of(), false, false);
    }

    /** The same with a shorthand letter. */
    public Flag letter(char letter) {
        return new Flag(name, letter, type, initial, usage, candidates, directories, hidden);
    }

    /** The same with values for completion. */
    public Flag offering(String... values) {
        return new Flag(name, shorthand, type, initial, usage, List.of(values), directories, hidden);
    }

    /** The same, completed with directories. */
    public Flag offeringDirectories() {
        return new Flag(name, shorthand, type, initial, usage, candidates, true, hidden);
    }

    /** The same, left out of help and completion. */
    public Flag hide() {
        return new Flag(name, shorthand, type, initial, usage, candidates, directories, true);
    }

    /** How messages name it: {@code -w, --write-out}. */
    String shown() {
        return (shorthand == 0 ? "" : "-" + shorthand + ", ") + "--" + name;
    }
}
