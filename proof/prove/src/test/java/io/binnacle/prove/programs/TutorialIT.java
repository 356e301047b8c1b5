package io.binnacle.prove.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.prove.Needs;
import io.binnacle.prove.process.Repository;
import io.binnacle.prove.process.ToolRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs all commands of docs/tutorial.md in one shell. */
@LongTest
@Timeout(330)
@Covers(
        seconds = 70,
        paths = {"cli/status/", "etcdbrctl/snapshot/", "docs/tutorial.md"})
final class TutorialIT {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```(\\w*)\n(.*?)^```$");
    /** The page's ports are free in these namespaces, and no member outlives the shell. */
    private static final List<String> SHELL = List.of("unshare", "-rnpf", "--kill-child", "--mount-proc", "bash");

    private static final String END_OF_STEP = "end-of-step";

    /** A command, and the output that the page shows for it. */
    private record Step(String command, String shown) {
        String script() {
            if (!shown.contains("Ctrl-C")) return command;
            return command + """
                 &>served.log &
                while ! grep -qs Ctrl-C served.log && kill -0 $!; do sleep 0.1; done
                kill $! && wait
                cat served.log\
                """;
        }

        /** An ellipsis stands for a part of its line, or on a line of its own for any number of lines. */
        String pattern() {
            return withoutChance(shown)
                    .lines()
                    .map(line -> line.equals("…")
                            ? "(.*\n)*"
                            : Stream.of(line.split("…", -1))
                                    .map(Pattern::quote)
                                    .collect(Collectors.joining(".*", "", "\n")))
                    .collect(Collectors.joining());
        }
    }

    @Test
    void eachCommandPrintsWhatThePageShows(@TempDir Path temp) throws IOException {
        Needs.ownNetwork();
        List<Step> steps = steps(Files.readString(Repository.root().resolve("docs/tutorial.md")));
        String script = "exec 2>&1 && ip link set lo up && cd \"$CLONE\" || exit\n"
                + steps.stream().map(Step::script).collect(Collectors.joining("\necho " + END_OF_STEP + "\n"));
        var variables = Map.of("CLONE", Repository.root().toString(), "TMPDIR", temp.toString(), "BINNACLE_AOT", "off");

        String[] printed = ToolRun.of(SHELL, script, variables).output().split(END_OF_STEP + "\n", -1);

        assertThat(printed).hasSameSizeAs(steps);
        for (int at = 0; at < printed.length; at++) {
            Step step = steps.get(at);
            assertThat(withoutChance(printed[at])).as(step.command()).matches(step.pattern());
        }
    }

    /** In a console block, each command follows a prompt. Any other block is one command that prints nothing. */
    private static List<Step> steps(String page) {
        List<Step> steps = new ArrayList<>();
        for (MatchResult block : BLOCK.matcher(page).results().toList()) {
            if (block.group(1).equals("console")) {
                Stream.of(block.group(2).split("(?m)^\\$ "))
                        .skip(1)
                        .map(step -> step.split("\n", 2))
                        .forEach(step -> steps.add(new Step(step[0], step[1])));
            } else {
                steps.add(new Step(block.group(2), ""));
            }
        }
        return steps;
    }

    /** Masks what differs from run to run. */
    private static String withoutChance(String output) {
        return output.replaceAll("(?m)^ *\\d+\\.\\d{6} .*\n", "") // the simulator's trace, which most commits change
                .replaceAll("([ ─])\\1+", "$1") // the widths of columns
                .replaceAll("time=\"[^\"]*\"", "TIME")
                .replaceAll("saved v2/.*", "saved OBJECT") // a full snapshot, if the hour has just changed
                .replaceAll("[\\d.]+ [kMGT]B", "SIZE")
                .replaceAll("│ \\d │", "│ LAG │")
                .replaceAll("│ leader │", "│ voter │")
                .replaceAll("m(\\d)( does not answer at \\S+)\\1:", "mN$2N:");
    }
}
