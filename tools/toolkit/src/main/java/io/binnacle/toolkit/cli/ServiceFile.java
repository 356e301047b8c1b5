package io.binnacle.toolkit.cli;

import io.binnacle.base.TextFile;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;
import io.binnacle.command.Invocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The file with the variables of an installed service, read as systemd reads an {@code EnvironmentFile}. */
public record ServiceFile(Path path) {
    public static final Flag HOST_ROOT = Flag.of(
                    FlagType.STRING, "host-root", "/", "look below this directory for the installed services")
            .offeringDirectories();

    private static final String QUOTED = "'([^']*+)'|\"((?:[^\"\\\\]++|\\\\.)*+)\"";
    private static final Pattern ASSIGNMENT = Pattern.compile(
            "^[ \\t]*+(\\w++)[ \\t]*+=[ \\t]*+(?:" + QUOTED + "|((?:[^\\n\\\\]++|\\\\.)*+))",
            Pattern.MULTILINE | Pattern.DOTALL);
    private static final Pattern WORD = Pattern.compile("(?:" + QUOTED + "|\\\\.|\\S)++");
    private static final Pattern QUOTING = Pattern.compile(QUOTED + "|\\\\(.)");

    /** The file of this name in {@code /etc/etcd}. */
    public static ServiceFile of(Invocation call, String name) {
        return new ServiceFile(onHost(call, "/etc/etcd/" + name));
    }

    /** Where a path of the services is for this program. */
    public static Path onHost(Invocation call, String path) {
        return Path.of(
                call.console().file(call.flags().string(HOST_ROOT.name())).toString(), path);
    }

    /** True too if only another user could tell, so that reading then fails. */
    public boolean exists() {
        return !Files.notExists(path);
    }

    public Map<String, String> variables() throws IOException {
        Map<String, String> variables = new HashMap<>();
        for (Matcher line = ASSIGNMENT.matcher(TextFile.read(path)); line.find(); ) {
            variables.put(line.group(1), value(line));
        }
        return variables;
    }

    private static String value(MatchResult line) {
        if (line.group(2) != null) return line.group(2);
        if (line.group(3) != null) return line.group(3).replaceAll("\\\\(?:\\n|([\"\\\\`$]))", "$1");
        return line.group(4).strip().replaceAll("\\\\(?:\\n|(.))", "$1");
    }

    /** The arguments that {@code $VARIABLE} becomes in a unit's command line. */
    public static List<String> words(String value) {
        return WORD.matcher(value)
                .results()
                .map(word -> QUOTING.matcher(word.group()).replaceAll(ServiceFile::unquoted))
                .toList();
    }

    private static String unquoted(MatchResult part) {
        if (part.group(2) == null) return "$1$3";
        return Matcher.quoteReplacement(part.group(2).replaceAll("\\\\(.)", "$1"));
    }
}
