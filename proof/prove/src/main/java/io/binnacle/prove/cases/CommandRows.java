package io.binnacle.prove.cases;

import io.binnacle.prove.process.Tool;
import io.binnacle.prove.process.ToolRun;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The recorded table of all commands and flags, for comparison with a tool's help output and with the cases that use
 * them.
 */
public final class CommandRows {
    private static final Duration RUN_MAX = Duration.ofSeconds(30);
    private static final List<String> NO_VALUE = List.of("\"\"", "0", "false", "-");

    /**
     * A row of the table.
     *
     * @param program {@code etcdctl} or {@code etcdutl}
     * @param command the command's words; {@code (global)} and {@code (root)} mean no command
     * @param flag the flag and its short form, or {@code -} if the row describes the command itself
     * @param initial the flag's default value
     * @param availability the releases that have it
     */
    public record Row(String program, String command, String flag, String type, String initial, String availability) {
        private List<String> words() {
            return command.startsWith("(") ? List.of() : List.of(command.split(" "));
        }

        private List<String> names() {
            return List.of(flag.split(", "));
        }

        /** Whether this release has it. */
        public boolean present() {
            return availability.contains("3.7");
        }
    }

    private CommandRows() {}

    /** Reads the table from a directory of recorded data. */
    public static List<Row> read(Path table) throws IOException {
        List<Row> rows = new ArrayList<>();
        List<String> lines = Files.readAllLines(table, StandardCharsets.UTF_8);
        for (String line : lines.subList(1, lines.size())) {
            String[] cells = line.split("\t", -1);
            rows.add(new Row(cells[0], cells[1], cells[3], cells[4], cells[5], cells[7]));
        }
        return rows;
    }

    /** How a tool's help text differs from a row; empty if it matches. */
    public static String difference(Row row, Tool tool, Path directory) {
        if (row.command().startsWith("__")) return hiddenDifference(row, tool, directory);
        List<String> arguments = new ArrayList<>(row.words());
        if (row.command().equals("(every command)")) {
            arguments.add("version"); // one sample; the recorded help texts cover the rest
        }
        arguments.add(row.program().equals("etcdctl") && row.command().equals("(global)") ? "options" : "--help");
        ToolRun run = tool.run(arguments, directory, RUN_MAX);
        String help = run.stdout();
        boolean known = row.flag().equals("-") ? run.exit() == 0 && isAbout(row, help) : line(row, help) != null;
        if (!row.present()) return known ? row + ": should not exist" : "";
        if (!known) return row + ": is missing";
        return row.flag().equals("-") ? "" : flagDifference(row, String.valueOf(line(row, help)));
    }

    /** The commands that completion scripts call have no help text. */
    private static String hiddenDifference(Row row, Tool tool, Path directory) {
        ToolRun run = tool.run(List.of(row.command(), "versio"), directory, RUN_MAX);
        return run.exit() == 0 && run.stdout().startsWith("version") ? "" : row + ": is missing";
    }

    private static boolean isAbout(Row row, String help) {
        return help.contains("  " + String.join(" ", prefixed(row)) + " ")
                || help.contains("  " + String.join(" ", prefixed(row)) + "\n");
    }

    private static List<String> prefixed(Row row) {
        List<String> words = new ArrayList<>(List.of(row.program()));
        words.addAll(row.words());
        return words;
    }

    private static @Nullable String line(Row row, String help) {
        String name =
                row.names().stream().filter(n -> n.startsWith("--")).findFirst().orElseThrow();
        Pattern wanted = Pattern.compile("(?:  |, )" + Pattern.quote(name) + "(?: |$)");
        return help.lines()
                .filter(l -> l.startsWith("  ") && wanted.matcher(l).find())
                .findFirst()
                .orElse(null);
    }

    private static String flagDifference(Row row, String line) {
        Matcher shown = Pattern.compile("^ +(?:(-[a-z]), )?--[a-z-]+(?: ([a-z]+))?(?:   |$)")
                .matcher(line);
        if (!shown.find()) return row + ": unexpected line format: " + line;
        String letter =
                row.names().stream().filter(n -> n.length() == 2).findFirst().orElse("");
        String type = shown.group(2) == null ? "bool" : shown.group(2);
        String initial = NO_VALUE.contains(row.initial()) ? "" : "(default " + row.initial() + ")";
        boolean same = letter.equals(shown.group(1) == null ? "" : shown.group(1))
                && type.equals(row.type())
                && (initial.isEmpty() ? !line.contains("(default ") : line.endsWith(initial));
        return same ? "" : row + ": differs from " + line.strip();
    }

    /** The number of cases that use the row's command or flag. */
    public static long uses(Row row, List<ToolCase> cases) {
        return cases.stream()
                .filter(it -> it.program().equals(row.program()) && uses(row, it))
                .count();
    }

    private static boolean uses(Row row, ToolCase it) {
        List<String> plain =
                it.arguments().stream().filter(a -> !a.startsWith("-")).toList();
        int found = 0;
        for (String word : plain) {
            found += found < row.words().size() && word.equals(row.words().get(found)) ? 1 : 0;
        }
        if (found < row.words().size()) return false;
        if (row.flag().equals("-")) return true;
        return row.names().stream().anyMatch(name -> {
            boolean letter = name.length() == 2;
            String variable = "ETCDCTL_"
                    + name.substring(Math.min(2, name.length()))
                            .toUpperCase(Locale.ROOT)
                            .replace('-', '_') + "=";
            return it.arguments().stream()
                            .anyMatch(a -> a.equals(name)
                                    || a.startsWith(name + "=")
                                    || (letter && a.startsWith(name) && !a.startsWith("--")))
                    || (!letter && it.environment().stream().anyMatch(e -> e.startsWith(variable)));
        });
    }
}
