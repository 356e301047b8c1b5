package io.binnacle.command;

import io.binnacle.base.Check;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A command with its flags, help text and subcommands. Built once at startup and not modified afterwards. Subcommands
 * are suggested in the order they were added.
 */
public final class Command {
    /** The implementation of a command. */
    @FunctionalInterface
    public interface Action {
        /** Runs the command to completion, or throws on failure. */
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
    private List<String> common = List.of();
    private int exactly = -1;
    private boolean hidden;
    private boolean knowsHelp;
    private boolean takesDays;
    private @Nullable Command parent;
    private @Nullable Action action;

    /**
     * Creates a command.
     *
     * @param use the command name followed by the rest of its usage line
     * @param summary a one-line description
     */
    public Command(String use, String summary) {
        int blank = use.indexOf(' ');
        this.name = blank < 0 ? use : use.substring(0, blank);
        this.use = use;
        this.summary = summary;
    }

    public Command runs(Action what) {
        action = what;
        return this;
    }

    public Command describes(String text) {
        description = text;
        return this;
    }

    public Command example(String text) {
        example = text;
        return this;
    }

    /** Lists this command under the given heading in its parent's help. */
    public Command group(String heading) {
        group = heading;
        return this;
    }

    /** Requires exactly one argument, which must be one of these words. */
    public Command word(List<String> valid) {
        words = List.copyOf(valid);
        return this;
    }

    public Command exactly(int arguments) {
        exactly = arguments;
        return this;
    }

    /** Hides this command from help and suggestions. */
    public Command hide() {
        hidden = true;
        return this;
    }

    /** Adds local flags. */
    public Command flags(Flag... flags) {
        local.addAll(List.of(flags));
        return this;
    }

    /** Adds flags that subcommands inherit. */
    public Command persistentFlags(Flag... flags) {
        persistent.addAll(List.of(flags));
        return this;
    }

    /** Lists these of the command's flags first in its help, in this order. */
    public Command common(String... flags) {
        common = List.of(flags);
        return this;
    }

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

    /** Lets the duration flags of this command and its subcommands take days and weeks, which Go's do not. */
    public Command takingDays() {
        takesDays = true;
        return this;
    }

    public Command children(Command... commands) {
        for (Command command : commands) {
            command.parent = this;
            children.add(command);
        }
        return this;
    }

    public String name() {
        return name;
    }

    /** The full command path, starting with the program name. */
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

    String example() {
        return example;
    }

    String group() {
        return group;
    }

    List<String> words() {
        return words;
    }

    /** The required number of arguments, or -1. */
    int exactly() {
        return words.isEmpty() ? exactly : 1;
    }

    List<String> required() {
        return required;
    }

    List<Flag> commonFlags() {
        return common.stream().map(each -> Check.present(flag(each))).toList();
    }

    boolean knowsHelp() {
        return knowsHelp;
    }

    boolean takesDays() {
        return takesDays || (parent != null && parent.takesDays());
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

    /** The subcommands shown in help, sorted by name. */
    List<Command> listed() {
        return children.stream()
                .filter(c -> !c.hidden)
                .sorted(Comparator.comparing(Command::name))
                .toList();
    }

    /** This command's own flags, including the help flag, sorted by name. */
    List<Flag> ownFlags() {
        return Stream.concat(Stream.of(helpFlag()), Stream.concat(local.stream(), persistent.stream()))
                .sorted(Flag.BY_NAME)
                .toList();
    }

    private Flag helpFlag() {
        return Flag.bool("help", "help for " + name).letter('h');
    }

    /** The flags inherited from ancestor commands, sorted by name. */
    public List<Flag> inheritedFlags() {
        List<Flag> flags = new ArrayList<>();
        for (Command above = parent; above != null; above = above.parent) flags.addAll(above.persistent);
        flags.sort(Flag.BY_NAME);
        return flags;
    }

    List<Flag> persistentOnes() {
        return persistent;
    }

    /** All flags this command accepts. */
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

    /** Resolves a subcommand as on the command line, but returns it only if it is one of the given names. */
    public @Nullable Command find(String word, List<String> names) {
        Command found = child(word);
        return found != null && names.contains(found.name) ? found : null;
    }

    /** Resolves a subcommand by exact name, or else by unique prefix. */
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
