package io.binnacle.prove.cases;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.SharedFolder;
import io.binnacle.etcdctl.Etcdctl;
import io.binnacle.etcdutl.Etcdutl;
import io.binnacle.prove.Needs;
import io.binnacle.prove.process.InProcessTool;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.Tool;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Replays in this JVM the recorded tool runs that need no server, and checks the recorded table of commands and flags.
 */
final class ToolCasesTest {
    private static final ServerCommand NO_SERVER = new ServerCommand("none", "", List.of("false"));
    private static final Map<String, Tool> TOOLS =
            Map.of("etcdctl", new InProcessTool(Etcdctl::run), "etcdutl", new InProcessTool(Etcdutl::run));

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
    void everyRowOfTheTableIsTrueOfTheToolsAndUsedByACase(@TempDir Path directory) throws IOException {
        List<CommandRows.Row> rows = CommandRows.read(SharedFolder.file("conformance/ctl-commands.tsv"));
        var cases = ToolCases.ours(NO_SERVER, SharedFolder.file(ToolCases.RECORDED)).all();

        List<String> differences = rows.stream()
                .map(row -> CommandRows.difference(row, Objects.requireNonNull(TOOLS.get(row.program())), directory))
                .filter(difference -> !difference.isEmpty())
                .toList();
        List<CommandRows.Row> unused =
                rows.stream().filter(row -> CommandRows.uses(row, cases) == 0).toList();

        System.out.println(rows.size() + " rows of commands and flags, " + cases.size() + " cases");
        assertThat(differences).isEmpty();
        assertThat(unused).isEmpty();
    }
}
