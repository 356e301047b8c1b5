package io.binnacle.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.bench.process.Tool;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which runs reach the repository's page, in a real git repository. */
class RecordingTest {

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    @TempDir
    Path root;

    private String built = "";

    @BeforeEach
    void commitAndBuild() throws Exception {
        git("init");
        Files.writeString(root.resolve("Code.java"), "one");
        built = commit();
    }

    @Test
    void aCleanCommitIsRecordedEvenAfterAnEarlierRunChangedThePage() throws Exception {
        results().replace("put", section(built));

        assertThat(results().path()).isEqualTo(page());
        assertThat(page()).content().contains("## put");
    }

    @Test
    void aChangedFileKeepsARunOut() throws Exception {
        Files.writeString(root.resolve("Code.java"), "two");

        assertNotRecorded("uncommitted changes (M Code.java)");
        assertThat(Checkout.read(root).commit()).endsWith("-dirty");
    }

    @Test
    void aNewFileKeepsARunOut() throws Exception {
        Files.writeString(root.resolve("New.java"), "new");

        assertNotRecorded("New.java");
    }

    @Test
    void aServerBuiltFromAnEarlierCommitKeepsARunOut() throws Exception {
        Files.writeString(root.resolve("Code.java"), "two");
        commit();

        assertNotRecorded("bin/etcd is Binnacle " + built + ", not a build of");
    }

    @Test
    void aPageOfOnesOwnTakesAnyRun() throws Exception {
        Files.writeString(root.resolve("Code.java"), "two");
        Path own = root.resolve("own.md");

        assertThat(results("--out", own.toString()).path()).isEqualTo(own);
    }

    @Test
    void aSectionLeavesThePageWhenItsCommitLeavesTheHistory() throws Exception {
        results().replace("put", section(built));
        Files.writeString(root.resolve("Code.java"), "two");
        built = commit();
        results().replace("get", section(built));
        built = commit("--amend");

        results();

        assertThat(page()).content().contains("## put").doesNotContain("## get");
        assertThat(printed.toString(StandardCharsets.UTF_8)).contains("dropped get");
    }

    private void assertNotRecorded(String reason) throws Exception {
        results().replace("put", section(built));

        assertThat(page()).doesNotExist();
        assertThat(root.resolve("proof/bench/target/RESULTS-unrecorded.md")).exists();
        assertThat(printed.toString(StandardCharsets.UTF_8)).contains("will not be recorded", reason);
    }

    private ResultsFile results(String... arguments) throws Exception {
        Options options = Options.parse(List.of(arguments), root, null);
        return new Bench(options, "", root, new PrintStream(printed, true, StandardCharsets.UTF_8))
                .results(Checkout.read(root), new Contender(Contender.BINNACLE, "bin/etcd", built));
    }

    private Path page() {
        return root.resolve(Options.RECORDED);
    }

    private static String section(String commit) {
        return "2026-01-02, commit " + commit + ", a machine";
    }

    private String commit(String... flags) throws Exception {
        git("add", ".");
        List<String> arguments = new ArrayList<>(List.of("commit", "--no-gpg-sign", "--no-verify", "-m", "a change"));
        arguments.addAll(List.of(flags));
        git(arguments.toArray(String[]::new));
        return git("rev-parse", "--short", "HEAD").strip();
    }

    private String git(String... arguments) throws Exception {
        List<String> command =
                new ArrayList<>(List.of("git", "-C", root.toString(), "-c", "user.name=a", "-c", "user.email=a@b"));
        command.addAll(List.of(arguments));
        return Tool.run(command, 60);
    }
}
