package io.binnacle.base.command;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One command word with its flags, its help and its children. Built once when the program starts and not changed after;
 * the order in which children are added is the order of suggestions.
 */
public final class Command {
    /** What a command does. */
    @FunctionalInterface
    public interface Action {
        /** Runs to the end, or throws how it failed. */
        void run(Invocation invocation) throws CommandFailure, InterruptedException;
    }

    private final String name;
    private final String use;
    private final String summary;
    private final List<Command> children = new ArrayList<>();
    private final List<Flag> local = new ArrayList<>();
    private final List<Flag> persistent = new ArrayList<>();
    private String description = "";
    private String example = "";
    private String group = "";
    private List<String> words = List.of();
    private List<String> required = List.of();
    private int exactly = -1;
    private boolean hidden;
    private boolean knowsHelp;
    private @Nullable Command parent;
    private @Nullable Action action;

    /**
     * A command.
     *
     * @param use its word, then what follows it on a usage line
     * @param summary what it does, in one line
     */
    public Command(String use, String summary) {
        int blank = use.indexOf(' ');
        this.name = blank < 0 ? use : use.substring(0, blank);
        this.use = use;
        this.summary = summary;
    }

    /** Sets what it does. */
    public Command runs(Action what) {
        action = what;
        return this;
    }

    /** Sets the long description. */
    public Command describes(String text) {
        description = text;
        return this;
    }

    /** Sets the examples of the help text. */
    public Command example(String text) {
        example = text;
        return this;
    }

    /** Puts it under a heading of its parent's help. */
    public Command group(String heading) {
        group = heading;
        return this;
    }

    /** Demands exactly one argument, out of these words. */
    public Command word(List<String> valid) {
        words = List.copyOf(valid);
        return this;
    }

    /** Requires this number of arguments. */
    public Command exactly(int arguments) {
        exactly = arguments;
        return this;
    }

    /** Leaves it out of help and suggestions. */
    public Command hide() {
        hidden = true;
        return this;
    }

    /** Adds flags of its own. */
    public Command flags(Flag... flags) {
        local.addAll(List.of(flags));
        return this;
    }

    /** Adds flags that its children have too. */
    public Command persistentFlags(Flag... flags) {
        persistent.addAll(List.of(flags));
        return this;
    }

    /** Names flags that must be given. */
    public Command requires(String... flags) {
        required = List.of(flags);
        return this;
    }

    /**
     * Registers the help flag before the child command is looked up, as etcdctl does, so that the flag does not take
     * the next word as its value.
     */
    public Command knowingHelp() {
        knowsHelp = true;
        return this;
    }

    /** Adds children. */
    public Command children(Command... commands) {
        for (Command command : commands) {
            command.parent = this;
            children.add(command);
        }
        return this;
    }

    /** Its word. */
    public String name() {
        return name;
    }

    /** The words that lead to it, the program's name first. */
    public String path() {
        return parent == null ? name : parent.path() + " " + name;
    }

    String use() {
        return use;
    }

    String summary() {
        return summary;
    }

    String description() {
        return description.isEmpty() ? summary : description;
    }

    boolean hasDescription() {
        return !description.isEmpty();
    }

    String example() {
        return example;
    }

    String group() {
        return group;
    }

    List<String> words() {
        return words;
    }

    /** How many arguments it must have, or -1. */
    int exactly() {
        return words.isEmpty() ? exactly : 1;
    }

    List<String> required() {
        return required;
    }

    boolean knowsHelp() {
        return knowsHelp;
    }

    boolean hidden() {
        return hidden;
    }

    @Nullable
    Command parent() {
        return parent;
    }

    @Nullable
    Action action() {
        return action;
    }

    List<Command> children() {
        return children;
    }

    /** The children that help shows, by name. */
    List<Command> listed() {
        return children.stream()
                .filter(c -> !c.hidden)
                .sorted(Comparator.comparing(Command::name))
                .toList();
    }

    /** Its own flags by name, the help flag with them. */
    List<Flag> ownFlags() {
        return Stream.concat(Stream.of(helpFlag()), Stream.concat(local.stream(), persistent.stream()))
                .sorted(Flag.BY_NAME)
                .toList();
    }

    private Flag helpFlag() {
        return Flag.bool("help", "help for " + name).letter('h');
    }

    /** The flags that it has from those above it, by name. */
    public List<Flag> inheritedFlags() {
        List<Flag> flags = new ArrayList<>();
        for (Command above = parent; above != null; above = above.parent) flags.addAll(above.persistent);
        flags.sort(Flag.BY_NAME);
        return flags;
    }

    List<Flag> persistentOnes() {
        return persistent;
    }

    /** Every flag that may be given to it. */
    List<Flag> allFlags() {
        return Stream.concat(ownFlags().stream(), inheritedFlags().stream()).toList();
    }

    @Nullable
    Flag flag(String longName) {
        return allFlags().stream()
                .filter(f -> f.name().equals(longName))
                .findFirst()
                .orElse(null);
    }

    @Nullable
    Flag flag(char letter) {
        return allFlags().stream()
                .filter(f -> f.shorthand() == letter)
                .findFirst()
                .orElse(null);
    }

    /** The child of this word, as on a command line, if it is one of those named. */
    public @Nullable Command find(String word, List<String> names) {
        Command found = child(word);
        return found != null && names.contains(found.name) ? found : null;
    }

    /** The child of this word: an exact name first, else the only one that the word begins. */
    @Nullable
    Command child(String word) {
        Command found = null;
        int matches = 0;
        for (Command child : children) {
            if (child.name.equals(word)) return child;
            if (child.name.startsWith(word)) {
                found = child;
                matches++;
            }
        }
        return matches == 1 ? found : null;
    }
}
