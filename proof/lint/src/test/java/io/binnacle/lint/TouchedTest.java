package io.binnacle.lint;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which long checks {@code .ci/touched} chooses, in a repository of its own. */
class TouchedTest {

    private final Path repository;

    TouchedTest(@TempDir Path repository) {
        this.repository = repository;
    }

    @BeforeEach
    void create() throws Exception {
        Path ci = Files.createDirectory(repository.resolve(".ci"));
        Files.copy(Path.of("../../.ci/touched"), ci.resolve("touched"));
        Files.copy(Path.of("../../.ci/changed"), ci.resolve("changed"), COPY_ATTRIBUTES);
        write("proof/LogIT.java", "@Covers(seconds = 100, paths = \"wal/\")\n");
        write("proof/VoteIT.java", """
            @Covers(
                    seconds = 100,
                    paths = {"raft/", "member/Elections"})
            """);
        write("pages/check", "# @Covers(seconds = 10, command = \"pages/check test\", paths = {\"pages/\"})\n");
        write("proof/cases/a/one.py", "# @Covers(seconds = 5, paths = {\"cloud/\"})\n");
        write("proof/cases/a/two.py", "# @Covers(seconds = 5, paths = {\"objects/\",\n#     \"cloud/\"})\n");
        run("git init -q");
        commit("first", "2026-01-01T00:00:00Z");
    }

    @Test
    void aFreshCloneTakesTheDayBeforeItsNewestCommitWhateverTheClockSays() throws Exception {
        commit("tools/pages/a.ts", "2026-01-02T11:00:00Z");
        commit("engine/wal/Wal.java", "2026-01-02T13:00:00Z");
        commit("engine/raft/README.md", "2026-01-03T12:00:00Z");

        assertThat(run("bash .ci/touched")).isEqualTo("bin/test --part long LogIT\n");
    }

    @Test
    void theNewestChangeChoosesFirstAndWhatExceedsTheBudgetIsNamed() throws Exception {
        commit("tools/pages/a.ts", "2026-02-01T00:00:00Z");
        commit("engine/wal/Wal.java", "2026-03-01T00:00:00Z");
        commit("server/member/Elections.java", "2026-04-01T00:00:00Z");

        assertThat(run("bash .ci/touched HEAD~3").lines())
                .containsExactlyInAnyOrder(
                        "pages/check test",
                        "bin/test --part long VoteIT",
                        "touched too, but left to .ci/run --all: LogIT");
    }

    @Test
    void aBranchTakesWhatItsUpstreamLacksAndTheWorkingTree() throws Exception {
        commit("engine/wal/Wal.java", "2026-01-01T01:00:00Z");
        run("git branch published && git branch -q -u published");
        commit("tools/pages/a.ts", "2026-01-01T02:00:00Z");
        run("echo >>proof/VoteIT.java");

        assertThat(run("bash .ci/touched")).isEqualTo("pages/check test\nbin/test --part long VoteIT\n");
    }

    @Test
    void casesRunInOneCommand() throws Exception {
        commit("lib/cloud/Bucket.java", "2026-02-01T00:00:00Z");

        assertThat(run("bash .ci/touched HEAD~")).isEqualTo("bin/cases a/one a/two\n");
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(repository.resolve(file).resolveSibling("."));
        Files.writeString(repository.resolve(file), text);
    }

    private void commit(String file, String date) throws Exception {
        write(file, date);
        run("git add . && GIT_COMMITTER_DATE=" + date + " git -c user.name=a -c user.email=a@example.com commit -qm a");
    }

    private String run(String command) throws IOException, InterruptedException {
        ProcessBuilder shell = new ProcessBuilder("timeout", "60", "bash", "-c", command);
        shell.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
        shell.environment().put("GIT_CONFIG_GLOBAL", "/dev/null");
        Process process =
                shell.directory(repository.toFile()).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
