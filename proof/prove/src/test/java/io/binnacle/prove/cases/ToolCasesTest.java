package io.binnacle.prove.cases;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.SharedFolder;
import io.binnacle.prove.process.ServerCommand;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Replays in this JVM the recorded tool runs that need no server, and checks that the runs leave nothing out. */
final class ToolCasesTest {
    private static final ServerCommand NO_SERVER = new ServerCommand("none", "", List.of("false"));
    private static final Pattern SUBCOMMAND = Pattern.compile(" {2}([a-z-]+) +\\S.*");
    private static final Pattern FLAG = Pattern.compile(" +(?:(-\\w), )?--([a-z-]+) .*");

    @Test
    void helpErrorsAndOfflineWorkAreAsRecorded() {
        Map<String, String> differences = ToolCases.ours(NO_SERVER, SharedFolder.file(ToolCases.RECORDED))
                .run(
                        it -> !it.program().equals("etcd")
                                && !it.needsServer()
                                && it.steps().isEmpty(),
                        _ -> {});

        assertThat(differences).isEmpty();
    }

    @Test
    void everyCommandAndFlagInEtcdsHelpIsUsedByACase() {
        List<ToolCase> cases =
                ToolCases.ours(NO_SERVER, SharedFolder.file(ToolCases.RECORDED)).all();
        List<String> unused = new ArrayList<>();
        int flags = 0;
        for (ToolCase help : cases) {
            // The help of "lease grant" is the case lease.grant.
            String name = help.name().substring(help.folder().length() + 1);
            List<String> command = name.matches("root|options") ? List.of() : List.of(name.split("\\.", -1));
            if (!help.folder().endsWith("/help") || !uses(help, help.program(), command)) continue;
            List<ToolCase> users = cases.stream()
                    .filter(it -> uses(it, help.program(), command))
                    .toList();
            boolean amongCommands = false;
            for (String line : help.stdout().lines()) {
                if (line.equals("Global Flags:")) break;
                if (!line.startsWith(" ")) amongCommands = line.matches(".* [cC]ommands:?");
                Matcher subcommand = SUBCOMMAND.matcher(line);
                if (amongCommands
                        && subcommand.matches()
                        && users.stream().noneMatch(it -> it.arguments().contains(subcommand.group(1)))) {
                    unused.add(help.name() + line);
                }
                Matcher flag = FLAG.matcher(line);
                if (!flag.matches()) continue;
                flags++;
                if (users.stream().noneMatch(it -> sets(it, flag.group(1), flag.group(2))))
                    unused.add(help.name() + line);
            }
        }

        assertThat(flags).isGreaterThan(150);
        assertThat(unused).isEmpty();
    }

    private static boolean uses(ToolCase it, String program, List<String> command) {
        return it.program().equals(program) && Collections.indexOfSubList(it.arguments(), command) >= 0;
    }

    private static boolean sets(ToolCase it, @Nullable String letter, String flag) {
        String variable = "ETCDCTL_" + flag.toUpperCase(Locale.ROOT).replace('-', '_') + "=";
        return it.environment().stream().anyMatch(each -> each.startsWith(variable))
                || it.arguments().stream()
                        .anyMatch(word -> (word + "=").startsWith("--" + flag + "=")
                                || (letter != null && word.startsWith(letter)));
    }
}
