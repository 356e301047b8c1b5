package io.binnacle.command;

import io.binnacle.base.text.GoQuote;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Formats help and usage text in cobra's layout. */
record HelpText(ProgramStyle style) {
    private static final int NAME_WIDTH_MIN = 11;

    /** The output of {@code --help}. */
    String help(Command command) {
        StringBuilder text = new StringBuilder();
        if (style.descriptions()) {
            text.append(command.description().stripTrailing()).append("\n\n");
        }
        text.append(usage(command, true));
        return text.append(style.hint()).toString();
    }

    /** The usage text printed after an error. The help flag is unknown until the command has been resolved. */
    String usage(Command command, boolean helpFlag) {
        StringBuilder text = new StringBuilder("Usage:\n");
        List<Command> listed = command.listed();
        text.append("  ").append(useLine(command)).append('\n');
        if (!command.example().isEmpty()) {
            text.append("\nExamples:\n").append(command.example()).append('\n');
        }
        if (!listed.isEmpty()) appendChildren(text, command, listed);
        List<Flag> common = command.commonFlags();
        if (!common.isEmpty()) text.append("\nCommon Flags:\n").append(flags(common));
        List<Flag> own = command.ownFlags().stream()
                .filter(f -> !common.contains(f))
                .filter(f -> command.parent() != null || !style.globalsHidden())
                .filter(f -> helpFlag || !f.name().equals("help"))
                .toList();
        if (!own.isEmpty()) text.append("\nFlags:\n").append(flags(own));
        List<Flag> inherited = visible(command);
        if (!inherited.isEmpty()) text.append("\nGlobal Flags:\n").append(flags(inherited));
        if (!listed.isEmpty()) {
            text.append("\nUse \"")
                    .append(command.path())
                    .append(" [command] --help\" for more information about a command.\n");
        }
        return text.toString();
    }

    private String useLine(Command command) {
        if (!command.children().isEmpty()) return command.path() + " [command]";
        Command parent = command.parent();
        String line = (parent == null ? "" : parent.path() + " ") + command.use();
        return command.words().isEmpty() ? line + " [flags]" : line;
    }

    private void appendChildren(StringBuilder text, Command command, List<Command> listed) {
        int width = Math.max(
                NAME_WIDTH_MIN,
                listed.stream().mapToInt(c -> c.name().length()).max().orElse(0));
        List<String> groups = command.children().stream()
                .map(Command::group)
                .filter(g -> !g.isEmpty())
                .distinct()
                .sorted(Comparator.comparingInt(style.groups()::indexOf))
                .toList();
        for (String group : groups.isEmpty() ? List.of("") : groups) {
            text.append('\n')
                    .append(group.isEmpty() ? "Available Commands:" : group)
                    .append('\n');
            for (Command child : listed) {
                if (child.group().equals(group)) {
                    text.append("  ")
                            .append(pad(child.name(), width))
                            .append(' ')
                            .append(child.summary())
                            .append('\n');
                }
            }
        }
    }

    private List<Flag> visible(Command command) {
        List<Flag> inherited = new ArrayList<>(command.inheritedFlags());
        if (style.globalsHidden()) {
            Command root = command;
            for (Command above = command.parent(); above != null; above = above.parent()) root = above;
            inherited.removeAll(root.persistentOnes());
        }
        return inherited;
    }

    /** A table of flags, one line each. */
    static String flags(List<Flag> all) {
        List<Flag> flags = all.stream().filter(f -> !f.hidden()).toList();
        List<String> names = flags.stream().map(HelpText::name).toList();
        int width = names.stream().mapToInt(String::length).max().orElse(0);
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < flags.size(); i++) {
            Flag flag = flags.get(i);
            text.append(pad(names.get(i), width))
                    .append("   ")
                    .append(flag.usage())
                    .append(initial(flag))
                    .append('\n');
        }
        return text.toString();
    }

    private static String name(Flag flag) {
        String shorthand = flag.shorthand() == 0 ? "      " : "  -" + flag.shorthand() + ", ";
        return shorthand + "--" + flag.name()
                + (flag.type() == FlagType.BOOL ? "" : " " + flag.type().shown());
    }

    private static String initial(Flag flag) {
        String text = flag.initial();
        return switch (flag.type()) {
            case BOOL -> text.equals("false") ? "" : " (default " + text + ")";
            case STRING -> text.isEmpty() ? "" : " (default " + GoQuote.quote(text) + ")";
            case STRINGS -> text.isEmpty() ? "" : " (default [" + text + "])";
            case INT, UINT, UINT32, DURATION -> text.equals("0") ? "" : " (default " + text + ")";
        };
    }

    private static String pad(String text, int width) {
        return text + " ".repeat(width - text.length());
    }
}
