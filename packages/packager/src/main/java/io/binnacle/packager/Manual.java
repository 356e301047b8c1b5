package io.binnacle.packager;

import java.io.IOException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A program's manual page and completion scripts, made from what the program itself prints. */
record Manual(Workspace workspace, List<String> command, Program program) {
    private static final Pattern SERVER_FLAG = Pattern.compile("(?m)^ +(--[a-z0-9-]+)");
    /** A flag, and its description if that is on the same line. */
    private static final Pattern FLAG = Pattern.compile("(?: {2}| {6})(-\\S.*?)(?: {2,}(\\S.*))?");

    private static final Pattern HEADING = Pattern.compile("[A-Z][\\w ()-]{0,40}(:| commands)");

    /** The files, relative to {@code share}. */
    Tree files(Stamp stamp) throws IOException {
        String name = program.command;
        Tree tree = new Tree();
        StringBuilder help = new StringBuilder();
        if (program == Program.ETCD) {
            help.append("\fetcd\n").append(ask("--help"));
            String flags = SERVER_FLAG
                    .matcher(help)
                    .results()
                    .map(flag -> flag.group(1))
                    .distinct()
                    .collect(Collectors.joining(" "));
            tree.text(
                    "bash-completion/completions/etcd",
                    "complete -o default -W 'gateway grpc-proxy --config-file --help --version " + flags + "' etcd\n");
            for (String proxy : List.of("gateway", "grpc-proxy")) {
                help.append("\fetcd " + proxy + " start\n").append(ask(proxy, "start", "--help"));
            }
        } else if (program == Program.BINNACLE_CONSOLE) {
            help.append("\f" + name + "\nTakes the commands of binnacle. Unless one comes first, it runs console.\n")
                    .append(ask("__manual"));
        } else {
            help.append(ask("__manual"));
            if (program == Program.ETCDCTL) help.append("\fglobal options\n").append(ask("options"));
            tree.text("bash-completion/completions/" + name, ask("completion", "bash"))
                    .text("zsh/site-functions/_" + name, ask("completion", "zsh"))
                    .text("fish/vendor_completions.d/" + name + ".fish", ask("completion", "fish"));
        }
        return tree.text("man/man1/" + name + ".1", page(program, stamp, help.toString()));
    }

    private String ask(String... arguments) throws IOException {
        return workspace.ask(
                Stream.concat(command.stream(), Stream.of(arguments)).toList());
    }

    /** Sets help in roff. Each of its sections begins with a form feed and a title. */
    static String page(Program program, Stamp stamp, String help) {
        List<String> page = new ArrayList<>(List.of(
                ".TH %s 1 %s \"Binnacle %s\""
                        .formatted(
                                program.command.toUpperCase(Locale.ROOT),
                                LocalDate.ofInstant(stamp.time(), ZoneOffset.UTC),
                                stamp.version()),
                ".nh",
                ".ad l",
                ".SH NAME",
                program.command + " \\- " + program.summary));
        boolean inFlag = false;
        for (String line : help.lines().toList()) {
            Matcher flag = FLAG.matcher(line);
            if (flag.matches()) {
                page.add(".TP\n\\fB" + escaped(flag.group(1)) + "\\fR");
                if (flag.group(2) != null) page.add(escaped(flag.group(2)));
                inFlag = true;
            } else if (inFlag && line.startsWith("    ")) {
                page.add(escaped(line.strip()));
            } else {
                if (inFlag) page.add(".PP");
                page.add(prose(program, line));
                inFlag = false;
            }
        }
        return String.join("\n", page) + "\n";
    }

    private static String prose(Program program, String line) {
        if (line.equals("\f" + program.command)) return ".SH DESCRIPTION";
        if (line.startsWith("\f")) return ".SH " + escaped(line.substring(1).toUpperCase(Locale.ROOT));
        if (HEADING.matcher(line).matches()) return ".SS " + escaped(line);
        return line.isBlank() ? ".PP" : escaped(line) + "\n.br";
    }

    private static String escaped(String text) {
        return "\\&"
                + text.replace("\\", "\\e")
                        .replace("-", "\\-")
                        .replace("'", "\\(aq")
                        .replace("`", "\\(ga");
    }
}
