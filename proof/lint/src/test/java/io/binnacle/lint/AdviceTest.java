package io.binnacle.lint;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The image has no shell, so a message that asks for a step on files must name a command of ours. */
class AdviceTest {

    private static final Path ROOT = Path.of("../..");
    private static final Pattern COMMENT = Pattern.compile("\\s*(/?\\*|//).*");
    /** Within a string: a file command with an argument, or a file step in words. */
    private static final Pattern SHELL_STEP = Pattern.compile("\"([^\"]*[ '])?(?<!out of )"
            + "((touch|rm|mv) |(?i:delete that file|delete it and|move its )|(delete|move) \" \\+ \\S*(?i:path|dir))");

    @Test
    void noMessageAsksForTouchRmOrMv() throws IOException {
        List<String> found = new ArrayList<>();
        int sources = 0;
        for (String floor : List.of("lib/client", "engine", "server", "tools")) {
            for (Path file : RepositoryFiles.files(ROOT.resolve(floor))) {
                if (!file.toString().matches(".*/src/main/java.*\\.java")) continue;
                sources++;
                for (String line : Files.readAllLines(file)) {
                    if (asksForShell(line)) found.add(file.getFileName() + ": " + line.strip());
                }
            }
        }
        assertThat(sources).isPositive();
        assertThat(found).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "reason + \". To go on, run: touch \"",
                "\"rm DIRECTORY/member/snap/db.damaged\");",
                "\"run 'mv \" + from",
                "\" are right, delete \" + file.path();",
                "\" to start. Move its old data aside\","
            })
    void aMessageThatAsksForAShellCommandIsRecognised(String line) {
        assertThat(asksForShell(line)).isTrue();
    }

    private static boolean asksForShell(String line) {
        return line.contains("\"")
                && !line.contains("cannot delete")
                && !COMMENT.matcher(line).matches()
                && SHELL_STEP.matcher(line).find();
    }
}
